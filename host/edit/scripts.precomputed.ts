// The shell code that reads and replaces files, as text, so that a bundle carries it.
import { readFileSync } from 'node:fs';

const readScript = (name: string): string =>
  readFileSync(new URL(`${name}.sh`, import.meta.url), 'utf8');

export const replaceScript: string = readScript('replace');
export const loginScript: string = readScript('login');
export const reloadScript: string = readScript('reload');
