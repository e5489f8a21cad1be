/** Which cluster a command means: the one that is named, else that of this host's data, else the only one there. */
import { existsSync } from 'node:fs';
import type { FoundExport } from '../../backup/exported.ts';
import { listClusterIds, selectCluster } from '../../backup/own-cluster.ts';
import { StartError } from '../../errors.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { visibleText } from '../../model/visible-text.ts';
import { readIdentity } from '../../node/disk/identity.ts';
import { configPath } from '../config-path.ts';
import { findDataRoot } from '../data/root.ts';
import type { Env } from '../options.ts';

/** Null on a host without a node, and if its files cannot be read: backups are needed most when they are damaged. */
export async function readHostCluster(env: Env, named?: string): Promise<string | null> {
  const path = configPath(named, env);
  try {
    const root = await findDataRoot(path !== null && existsSync(path) ? path : null, env);
    return (await readIdentity(createSystemDisk(), root))?.clusterId ?? null;
  } catch (thrown) {
    if (thrown instanceof StartError || (thrown as NodeJS.ErrnoException).syscall) return null;
    throw thrown;
  }
}

export function describeClusters(found: readonly FoundExport[]): string {
  const describe = (id: string): string => {
    const nodes = (selectCluster(found, id) ?? []).map(({ manifest }) => manifest.node_id);
    return `${id} (${[...new Set(nodes)].join(', ')})`;
  };
  return visibleText(listClusterIds(found).map(describe).join(', '));
}

export function requireOneCluster(
  found: readonly FoundExport[],
  wanted: string | null,
  url: string,
): readonly FoundExport[] {
  const own = selectCluster(found, wanted);
  if (own !== null) return own;
  throw new StartError(
    `\`${url}\` has the backups of several clusters: ${describeClusters(found)}.`,
    {
      hint: 'name yours with `--cluster-id ID`; `engram-ops config show` has it',
    },
  );
}
