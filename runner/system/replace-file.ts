// Not a library: those for atomic writes ignore a short write, so a full disk would replace the file with a part.
import { chmodSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { randomWord } from './random-word.ts';
import { giveToCaller } from './sudo-owner.ts';

/** A reader sees the old text or the new one, even after a crash. Under sudo, a file of root's stays root's. */
export function replaceFile(path: string, text: string, mode?: number): void {
  const isRoots = statSync(path, { throwIfNoEntry: false })?.uid === 0;
  const draft = `${path}.${randomWord()}.tmp`;
  try {
    writeFileSync(draft, text, { mode: mode ?? 0o666, flag: 'wx', flush: true });
    if (!isRoots) giveToCaller(draft);
    // Restores the mode bits that the umask removed.
    if (mode !== undefined) chmodSync(draft, mode);
    renameSync(draft, path);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
}
