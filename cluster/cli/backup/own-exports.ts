/** Which cluster a command means: the one that is named, else that of this host's data, else the only one there. */
import { existsSync } from 'node:fs';
import type { FoundExport } from '../../backup/exported.ts';
import type { OwnHistory } from '../../backup/histories.ts';
import { listClusterIds, selectCluster } from '../../backup/own-cluster.ts';
import { StartError } from '../../errors.ts';
import type { Disk } from '../../io/disk.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { visibleText } from '../../model/visible-text.ts';
import { readIdentity } from '../../node/disk/identity.ts';
import { configPath } from '../config-path.ts';
import { findDataRoot } from '../data/root.ts';
import type { Env } from '../options.ts';
import { readRestored } from '../restore/data-root.ts';

export type HostData = { readonly clusterId: string | null; readonly history: OwnHistory | null };

/** Nulls on a host without a node, and if its files cannot be read: backups are needed most when they are damaged. */
export async function readHostData(env: Env, named?: string): Promise<HostData> {
  const path = configPath(named, env);
  const disk = createSystemDisk();
  try {
    const root = await findDataRoot(path !== null && existsSync(path) ? path : null, env);
    const clusterId = (await readIdentity(disk, root))?.clusterId ?? null;
    return { clusterId, history: await readOwnHistory(disk, root) };
  } catch (thrown) {
    if (!(thrown instanceof StartError || (thrown as NodeJS.ErrnoException).syscall)) throw thrown;
    return { clusterId: null, history: null };
  }
}

/** Null for a node that has started empty and has not found its cluster, because it knows nothing of the history. */
export async function readOwnHistory(disk: Disk, root: string): Promise<OwnHistory | null> {
  const identity = await readIdentity(disk, root);
  if (identity === null || identity.clusterId === null) return null;
  const epoch = identity.clusterEpoch;
  const restored = await readRestored(disk, root);
  return {
    epoch,
    sinceMs: restored?.cluster_epoch === epoch.number ? restored.restored_at_ms : null,
  };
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
