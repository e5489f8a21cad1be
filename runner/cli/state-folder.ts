// `.runbook/`: what the runner keeps between runs. Git ignores it.
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const stateFolder = '.runbook';

/** Replaces `file`, which is below the state folder of `root`, as a whole. Throws what the file system throws. */
export function writeState(root: string, file: string, text: string): void {
  const folder = join(root, stateFolder);
  if (mkdirSync(folder, { recursive: true }) !== undefined)
    writeFileSync(join(folder, '.gitignore'), '*\n', { flag: 'wx' });
  mkdirSync(dirname(file), { recursive: true });
  const draft = `${file}.${process.pid}.tmp`;
  try {
    writeFileSync(draft, text);
    renameSync(draft, file);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
}
