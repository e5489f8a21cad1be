import { existsSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';

/** Its path, or undefined if it is not on the PATH. `name` may be an absolute path. */
export function findProgram(name: string): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  return folders.map((folder) => resolve(folder, name)).find(existsSync);
}
