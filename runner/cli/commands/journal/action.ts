// `runbook journal`: prints the journal of a live run as Markdown for the post-mortem, or the figures of several.

import { resolve } from 'node:path';
import { statOf } from '../../../authoring/import/files.ts';
import { describeCutOff, openJournal } from '../../../incident/live/journal/file.ts';
import { journalMarkdown } from '../../../incident/live/journal/markdown.ts';
import { createJournalMasker } from '../../../incident/live/journal/masker.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';

export async function journalCommand(
  paths: readonly string[],
  { json = false }: { readonly json?: boolean },
  io: Io,
): Promise<number> {
  const [path = ''] = paths;
  const isFolder = statOf(resolve(io.cwd, path))?.isDirectory();
  if (json || isFolder || paths.length > 1) {
    const { addUpCommand } = await import('./add-up.ts');
    return await addUpCommand(paths, json, io);
  }
  const journal = openJournal(path, io.cwd);
  if (journal.isCutOff) await io.stderr.write(`note: ${describeCutOff(path)}\n`);
  const masker = createJournalMasker(journal, io.env);
  await io.stdout.write(masker.mask(journalMarkdown(journal)));
  return exitCodes.pass;
}
