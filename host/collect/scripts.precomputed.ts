// The shell code that collects the facts of a service, as text, so that a bundle carries it.
import { readFileSync } from 'node:fs';

export const collectorScript: string = ['unit', 'storage', 'network']
  .map((name) => readFileSync(new URL(`../shell/${name}.sh`, import.meta.url), 'utf8'))
  .join('\n');
