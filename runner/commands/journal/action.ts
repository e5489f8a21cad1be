// `runbook journal`: prints the journal of a guided run as Markdown for the post-mortem.

import { createMasker } from '../../mask/plan-masker.ts';
import { journalMarkdown } from '../../present/journal-markdown.ts';
import { describeCutOff, openJournal } from '../../session/journal-file.ts';
import { exitCodes } from '../../system/exit-code.ts';
import type { Io } from '../../system/io.ts';

export async function journalCommand(path: string, io: Io): Promise<number> {
  const { entries, isCutOff } = openJournal(path, io.cwd);
  if (isCutOff) await io.stderr.write(`note: ${describeCutOff(path)}\n`);
  // A release that masked less may have written the journal.
  const masker = createMasker(io.env);
  for (const entry of entries) {
    if (entry.kind === 'variable') masker.learnVariables([[entry.name, entry.value]]);
    if (entry.kind === 'finished') masker.learnForms(`${entry.stdout}\n${entry.stderr}`);
  }
  await io.stdout.write(masker.mask(journalMarkdown(entries)));
  return exitCodes.pass;
}
