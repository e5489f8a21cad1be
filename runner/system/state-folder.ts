// `.runbook/`: what the runner keeps between runs. Git ignores it.
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { createFolder, giveToCaller } from './sudo-owner.ts';

export const stateFolder = '.runbook';

/** Creates a folder and those above it. If one of them is a state folder that Git does not ignore yet, it then does. */
export function createOutputFolder(path: string, mode?: number): void {
  createFolder(path, mode);
  const names = resolve(path).split(sep);
  if (!names.includes(stateFolder)) return;
  const ignore = join(sep, ...names.slice(0, names.lastIndexOf(stateFolder) + 1), '.gitignore');
  if (existsSync(ignore)) return;
  writeFileSync(ignore, '*\n');
  giveToCaller(ignore);
}

/** Replaces `file`, which is below a state folder, as a whole. Throws what the file system throws. */
export function writeState(file: string, text: string): void {
  createOutputFolder(dirname(file));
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
