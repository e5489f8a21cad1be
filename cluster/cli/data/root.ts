import { configFile } from '../../config/schema.ts';
import { composeConfig, readConfigFile, statedDataRoot } from '../../config.ts';
import { unitOf } from '../config/unit.ts';
import type { Env } from '../options.ts';
import { installed } from './arguments.ts';

/** The unit's variables count, because they may give the node another folder than its configuration does. */
export async function findDataRoot(config: string | null, own: Env): Promise<string> {
  const env = { ...(await unitOf(config))?.env, ...own };
  const file = config === null ? configFile.parse({}) : await readConfigFile(config);
  if (statedDataRoot(file, env) === undefined) return installed;
  return composeConfig(file, { env, flags: {} }).dataRoot;
}
