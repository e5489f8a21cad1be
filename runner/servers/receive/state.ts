// The folders in which the receiver keeps what must survive a restart.
import { accessSync, constants, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { HostTrouble } from '../../errors.ts';
import { createOutputFolder } from '../../system/state-folder.ts';

/** Creates a private folder directly below `--state`, and returns its path. */
export function openStateFolder(state: string, name: string): string {
  const folder = join(state, name);
  try {
    createOutputFolder(folder, 0o700);
    // `--state` may name a folder outside `.runbook/`.
    writeFileSync(join(folder, '.gitignore'), '*\n');
    accessSync(folder, constants.W_OK);
    return folder;
  } catch (error) {
    throw new HostTrouble(
      `Cannot write to \`${dirname(folder)}\`, so choose another \`--state\``,
      error,
    );
  }
}

/** Files with such names sort by their age. */
export function nameEntry(at: number, serial: number): string {
  return `${at}-${`${serial}`.padStart(6, '0')}.json`;
}

/** The oldest first. */
export function listEntries(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((name) => /^\d+-\d+\.json$/.test(name))
    .sort();
}
