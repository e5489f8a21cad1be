// The shell code that runs sections, as text, so that a bundle carries it.
import { readFileSync } from 'node:fs';

export const frameScript: string = readFileSync(new URL('sections.sh', import.meta.url), 'utf8');
