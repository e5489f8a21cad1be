// `runbook journal`: prints the journal of a guided run as Markdown for the post-mortem.

import { journalMarkdown } from '../../present/journal-markdown.ts';
import { describeCutOff, openJournal } from '../../session/journal-file.ts';
import { exitCodes } from '../../system/exit-code.ts';
import type { Io } from '../../system/io.ts';

export async function journalCommand(path: string, io: Io): Promise<number> {
  const { entries, isCutOff } = openJournal(path, io.cwd);
  if (isCutOff) await io.stderr.write(`note: ${describeCutOff(path)}\n`);
  await io.stdout.write(journalMarkdown(entries));
  return exitCodes.pass;
}
