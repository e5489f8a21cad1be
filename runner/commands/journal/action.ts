// `runbook journal`: prints the journal of a guided run as Markdown for the post-mortem.

import { exitCodes } from '../../cli/exit-code.ts';
import type { Io } from '../../cli/io.ts';
import { describeCutOff, openJournal } from '../guide/journal-file.ts';
import { journalMarkdown } from '../guide/page/journal-markdown.ts';

export async function journalCommand(path: string, io: Io): Promise<number> {
  const { entries, isCutOff } = openJournal(path, io.cwd);
  if (isCutOff) await io.stderr.write(`note: ${describeCutOff(path)}\n`);
  await io.stdout.write(journalMarkdown(entries));
  return exitCodes.pass;
}
