// `runbook journal`: prints the journal of a live run as Markdown for the post-mortem.

import { describeCutOff, openJournal } from '../../../incident/live/journal/file.ts';
import { journalMarkdown } from '../../../incident/live/journal/markdown.ts';
import { createMasker } from '../../../mask/plan-masker.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';

export async function journalCommand(path: string, io: Io): Promise<number> {
  const journal = openJournal(path, io.cwd);
  if (journal.isCutOff) await io.stderr.write(`note: ${describeCutOff(path)}\n`);
  // A release that masked less may have written the journal.
  const masker = createMasker(io.env);
  for (const entry of journal.entries) {
    if (entry.kind === 'value') masker.learnVariables([[entry.name, entry.value]]);
    if (entry.kind !== 'result') continue;
    masker.learnVariables(Object.entries(entry.captured ?? {}));
    masker.learnForms(`${entry.output ?? ''}\n${entry.details?.stderr ?? ''}`);
  }
  await io.stdout.write(masker.mask(journalMarkdown(journal)));
  return exitCodes.pass;
}
