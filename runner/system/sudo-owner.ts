// Under sudo, what the runner creates in a folder of the caller's belongs to the caller, who can then remove it.
import { lchownSync, mkdirSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/** Only for a file or folder that this process has just created. */
export function giveToCaller(path: string): void {
  const caller = Number(process.env['SUDO_UID']);
  if (!caller || process.getuid?.() !== 0) return;
  const { uid, gid } = statSync(dirname(path));
  if (uid === caller) lchownSync(path, uid, gid);
}

/** Also creates the folders above it. Returns the first one that was missing. */
export function createFolder(path: string, mode = 0o777): string | undefined {
  const first = mkdirSync(resolve(path), { recursive: true, mode });
  const give = (folder: string): void => {
    if (folder !== first) give(dirname(folder));
    giveToCaller(folder);
  };
  if (first !== undefined) give(resolve(path));
  return first;
}
