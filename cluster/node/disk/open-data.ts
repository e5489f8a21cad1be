/** Opens the data directory: the identity of the node, its cluster, and its logs. */
import type { NodeConfig } from '../../config.ts';
import type { Clock } from '../../io/clock.ts';
import type { Disk } from '../../io/disk.ts';
import type { Logger } from '../../io/logger.ts';
import { catalogGroup } from '../../model/ids.ts';
import { ClusterFence } from '../membership/cluster-fence.ts';
import { type IdentityKeeper, openIdentity } from './identity.ts';
import { takeFolder } from './running.ts';
import { openStorage, type Storage } from './storage.ts';

export type OpenedData = {
  readonly identity: IdentityKeeper;
  readonly storage: Storage;
  readonly clusterFence: ClusterFence;
};

export type DataDeps = {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly onFailed: (cause: unknown) => void;
};

/** Reads everything that is on disk: the identity of the node, its cluster, and its logs. */
export async function openData(
  config: NodeConfig,
  { disk, clock, logger, onFailed }: DataDeps,
): Promise<OpenedData> {
  const { dataRoot } = config;
  await takeFolder(disk, dataRoot, process.pid);
  const identity = await claimData(disk, config);
  const storage = await openStorage(dataRoot, {
    disk,
    logger,
    onFailed,
    wallMs: () => clock.wallMs(),
    segmentBytes: config.storage.segmentBytes,
  });
  const clusterFence = new ClusterFence({ clock, logger, identity, dataRoot });
  await clusterFence.recover(storage.recovered.get(catalogGroup));
  return { identity, storage, clusterFence };
}

async function claimData(disk: Disk, config: NodeConfig): Promise<IdentityKeeper> {
  const identity = await openIdentity(disk, config.dataRoot, config.nodeId);
  // A clustered node writes its identity with its first incarnation; a standalone node has none, but owns its data too.
  if (!config.clustered) await identity.change({});
  return identity;
}
