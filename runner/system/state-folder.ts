// `.runbook/`: what the runner keeps between runs. Git ignores it.
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createFolder, giveToCaller } from './sudo-owner.ts';

export const stateFolder = '.runbook';

/** Replaces `file`, which is below the state folder of `root`, as a whole. Throws what the file system throws. */
export function writeState(root: string, file: string, text: string): void {
  const folder = join(root, stateFolder);
  if (createFolder(folder) !== undefined) {
    writeFileSync(join(folder, '.gitignore'), '*\n', { flag: 'wx' });
    giveToCaller(join(folder, '.gitignore'));
  }
  createFolder(dirname(file));
  const draft = `${file}.${process.pid}.tmp`;
  try {
    writeFileSync(draft, text);
    giveToCaller(draft);
    renameSync(draft, file);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
}
