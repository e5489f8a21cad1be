// The shell code of `doctor`, as text, so that a bundle carries it.
import { readFileSync } from 'node:fs';

export const nodeScript: string = readFileSync(new URL('node.sh', import.meta.url), 'utf8');
