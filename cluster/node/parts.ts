/** The parts of a running node that its HTTP routes use. */

import type { NodeConfig } from '../config.ts';
import type { Clock } from '../io/clock.ts';
import type { Logger } from '../io/logger.ts';
import type { NodeId } from '../model/ids.ts';
import type { Release } from '../model/release.ts';
import type { ReplySeal } from '../rpc/replication-reply.ts';
import type { FaultEdges } from './fault-edges.ts';
import type { Groups } from './groups/groups.ts';
import type { Inbox } from './groups/inbox.ts';
import type { ReplicationSender } from './groups/replication-sender.ts';
import type { ClusterFence } from './membership/cluster-fence.ts';
import type { EpochFence } from './membership/epoch-fence.ts';
import type { ForcedMode } from './membership/forced-mode.ts';
import type { Initializer } from './membership/initialize.ts';
import type { PartitionView } from './membership/partition.ts';
import type { Peers } from './membership/peers.ts';
import type { Upgrade } from './membership/upgrade.ts';
import type { Consolidation } from './patterns/consolidation.ts';
import type { CatalogClient } from './placement/catalog-client.ts';
import type { Drain } from './placement/drain.ts';
import type { Maintenance } from './placement/maintenance.ts';
import type { NodeOrders } from './placement/node-orders.ts';
import type { PlacementClient } from './placement/placement-client.ts';
import type { PlacementRecords } from './placement/placement-records.ts';
import type { Rebalancer } from './placement/rebalancer.ts';
import type { Repairs } from './placement/repairs.ts';
import type { StuckWatch } from './placement/stuck-watch.ts';
import type { Reports } from './reports/report.ts';
import type { Signal } from './signal.ts';
import type { SnapshotCoordinator } from './snapshots/snapshot-coordinator.ts';
import type { SnapshotStore } from './snapshots/snapshot-store.ts';
import type { InFlight } from './spaces/in-flight.ts';
import type { Memories } from './spaces/memories.ts';
import type { PrimaryHandler } from './spaces/primary-handler.ts';
import type { PrimaryLocator } from './spaces/primary-locator.ts';
import type { Recaller } from './spaces/recaller.ts';
import type { Routing } from './spaces/routing.ts';
import type { Spaces } from './spaces/spaces.ts';

export type NodeParts = {
  readonly config: NodeConfig;
  readonly release: Release;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Notified when members, primaries or logs have changed. */
  readonly changed: Signal;
  readonly peers: Peers;
  readonly groups: Groups;
  readonly inbox: Inbox;
  readonly outbox: ReplicationSender;
  readonly replySeal: ReplySeal;
  readonly spaces: Spaces;
  readonly catalogClient: CatalogClient;
  readonly memories: Memories;
  readonly locator: PrimaryLocator;
  readonly routing: Routing;
  readonly primaryHandler: PrimaryHandler;
  readonly recaller: Recaller;
  readonly consolidation: Consolidation;
  readonly initializer: Initializer;
  readonly maintenance: Maintenance;
  readonly upgrade: Upgrade;
  readonly drain: Drain;
  readonly inFlight: InFlight;
  readonly nodeOrders: NodeOrders;
  readonly placementClient: PlacementClient;
  readonly placementRecords: PlacementRecords;
  readonly repairs: Repairs;
  readonly rebalancer: Rebalancer;
  readonly stuck: StuckWatch;
  readonly reports: Reports;
  readonly snapshots: SnapshotCoordinator;
  readonly snapshotStore: SnapshotStore;
  readonly condition: Condition;
  readonly fence: EpochFence;
  readonly clusterFence: ClusterFence;
  readonly forced: ForcedMode;
  /** Result of the last comparison of all copies by this node. */
  readonly lastComparison: {
    /** When all copies were last equal, RFC 3339; null if they were not since the start. */
    convergedAt: string | null;
    /** Copies that differed at the last comparison. */
    divergent: number;
    /** Some of them differed in content, and were not only behind. */
    wereUnequal: boolean;
  };
  /** Set on a test node only. */
  readonly faults: FaultEdges | null;
  /** Starts a graceful stop of the process; returns at once. */
  readonly requestStop: () => void;
};

/** The status of the node, in its own view. */
export interface Condition {
  /** Nodes of the initialized cluster; before that, the members. */
  voters(): readonly NodeId[];
  partition(): PartitionView;
  isInitialized(): boolean;
  isStopping(): boolean;
  isDraining(): boolean;
  /** When the node was ordered to be read-only, RFC 3339; null without an order. */
  forcedSince(): string | null;
  /** When that order ends by itself, RFC 3339; null without an order or an end. */
  forcedUntil(): string | null;
  /** Throws unless the node accepts writes now; nothing has been done yet then. */
  requireWritable(): void;
}
