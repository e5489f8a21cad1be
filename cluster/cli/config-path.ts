/** Finds the node's configuration. Apart from its schema, which takes longer to load than most commands take to run. */
import { existsSync } from 'node:fs';
import type { Env } from './options.ts';

/** Where an installed node has it. A login has none of the unit's variables, and `sudo` drops those of the caller. */
const installed = '/etc/engram/engram.toml';

/** Null: nothing is named and nothing is installed, so a node has its defaults. */
export function configPath(named: string | undefined, env: Env): string | null {
  return named ?? env['ENGRAM_CONFIG'] ?? (existsSync(installed) ? installed : null);
}
