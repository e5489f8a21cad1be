import { configFile } from '../../config/schema.ts';
import { composeConfig, readConfigFile, statedDataRoot } from '../../config.ts';
import type { Env } from '../options.ts';
import { installed } from './arguments.ts';

export async function findDataRoot(config: string | null, env: Env): Promise<string> {
  const file = config === null ? configFile.parse({}) : await readConfigFile(config);
  if (statedDataRoot(file, env) === undefined) return installed;
  return composeConfig(file, { env, flags: {} }).dataRoot;
}
