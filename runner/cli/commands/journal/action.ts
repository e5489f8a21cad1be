// `runbook journal`: prints the journal of a live run as Markdown for the post-mortem.

import { describeCutOff, openJournal } from '../../../incident/live/journal/file.ts';
import { journalMarkdown } from '../../../incident/live/journal/markdown.ts';
import { createJournalMasker } from '../../../incident/live/journal/masker.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';

export async function journalCommand(path: string, io: Io): Promise<number> {
  const journal = openJournal(path, io.cwd);
  if (journal.isCutOff) await io.stderr.write(`note: ${describeCutOff(path)}\n`);
  const masker = createJournalMasker(journal, io.env);
  await io.stdout.write(masker.mask(journalMarkdown(journal)));
  return exitCodes.pass;
}
