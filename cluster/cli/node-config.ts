/** The configuration of the node on this host, for commands that work on its files beside it. */
import { existsSync } from 'node:fs';
import {
  composeConfig,
  loadConfig,
  type NodeConfig,
  readConfigFile,
  statedDataRoot,
} from '../config.ts';
import { StartError } from '../errors.ts';
import { configPath } from './config-path.ts';
import type { Env } from './options.ts';

/** The secret that the node on this host shares with the others; null without one. */
export async function secretFileOfHost(env: Env): Promise<string | null> {
  const path = configPath(undefined, env);
  if (path === null) return null;
  return composeConfig(await readConfigFile(path), { env, flags: {} }).security.clusterSecretFile;
}

/** Rejects where the data directory would only be guessed: a restore into the wrong one looks like success. */
export async function loadNodeConfig(path: string | null, env: Env): Promise<NodeConfig> {
  if (path === null) return await loadConfig({ path, env, flags: {} });
  const file = await readConfigFile(path);
  const config = composeConfig(file, { env, flags: {} });
  if (statedDataRoot(file, env) !== undefined) return config;
  throw new StartError(
    `The configuration does not give the data directory of \`${config.nodeId}\`.`,
    {
      hint: `add \`data_root = "/var/lib/engram/data"\` below \`[persistence]\` in ${path}, if that is the data directory`,
    },
  );
}

/** For a command that only reads: a guessed data directory does no harm. */
export async function loadConfigToRead(
  path: string | null,
  env: Env,
  folderOf: (config: NodeConfig) => string,
): Promise<NodeConfig> {
  const config = await loadConfig({ path, env, flags: {} });
  return existsSync(folderOf(config)) ? config : await loadNodeConfig(path, env);
}
