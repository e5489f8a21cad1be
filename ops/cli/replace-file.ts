import { renameSync, writeFileSync } from 'node:fs';

/** A reader sees the old text or the new one, even after a crash. */
export function replaceFile(path: string, text: string, mode = 0o666): void {
  const draft = `${path}.${crypto.randomUUID()}`;
  writeFileSync(draft, text, { mode, flag: 'wx', flush: true });
  renameSync(draft, path);
}
