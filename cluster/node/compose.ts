/** Creates the parts of a node and connects them; starts nothing. */

import type { NodeConfig } from '../config.ts';
import type { Clock } from '../io/clock.ts';
import type { Deadline } from '../io/deadline.ts';
import type { Disk } from '../io/disk.ts';
import type { Logger } from '../io/logger.ts';
import type { Random } from '../io/random.ts';
import type { NodeId } from '../model/ids.ts';
import type { Member } from '../model/member.ts';
import type { Release } from '../model/release.ts';
import type { PeerCalls } from '../rpc/client.ts';
import { type ReplySeal, readReply } from '../rpc/replication-reply.ts';
import { epochOfRequest } from '../rpc/request-head.ts';
import type { IdentityKeeper } from './disk/identity.ts';
import type { Storage } from './disk/storage.ts';
import type { FaultEdges } from './fault-edges.ts';
import type { BulkLane } from './groups/bulk-lane.ts';
import { composeBulk, composeGroups, composeOutbox } from './groups/compose-replication.ts';
import type { Groups } from './groups/groups.ts';
import { Inbox } from './groups/inbox.ts';
import type { Addresses } from './membership/addresses.ts';
import type { ClusterFence } from './membership/cluster-fence.ts';
import type { EpochFence } from './membership/epoch-fence.ts';
import type { ForcedMode } from './membership/forced-mode.ts';
import { Initializer } from './membership/initialize.ts';
import { NodeStatus } from './membership/node-status.ts';
import { Peers } from './membership/peers.ts';
import { logUnreachablePeers } from './membership/unreachable-log.ts';
import { Upgrade } from './membership/upgrade.ts';
import type { NodeIo } from './node-io.ts';
import type { NodeParts } from './parts.ts';
import { composeConsolidation } from './patterns/consolidation.ts';
import { CatalogClient } from './placement/catalog-client.ts';
import { composePlacement, type PlacementParts } from './placement/compose-placement.ts';
import { compareCopies, viewCluster } from './reports/cluster-view.ts';
import { Reports } from './reports/report.ts';
import type { Security } from './security.ts';
import { Signal } from './signal.ts';
import type { Checkpointer } from './snapshots/checkpointer.ts';
import { composeBackup, composeSnapshotStore } from './snapshots/compose-backup.ts';
import { Forwarder } from './spaces/forwarder.ts';
import { Memories } from './spaces/memories.ts';
import { PrimaryHandler } from './spaces/primary-handler.ts';
import { PrimaryLocator } from './spaces/primary-locator.ts';
import { Recaller } from './spaces/recaller.ts';
import { Routing } from './spaces/routing.ts';
import type { SpaceView } from './spaces/space-view.ts';
import { Spaces } from './spaces/spaces.ts';

export type ComposeNeeds = {
  readonly config: NodeConfig;
  readonly release: Release;
  readonly addresses: Addresses;
  readonly storage: Storage;
  readonly disk: Disk;
  readonly edges: NodeIo;
  readonly security: Security;
  readonly forced: ForcedMode;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly random: Random;
  readonly members: () => readonly Member[];
  readonly identity: IdentityKeeper;
  /** Announces to the other members whether this node is being drained. */
  readonly announceDraining: (draining: boolean) => void;
  readonly fence: EpochFence;
  readonly clusterFence: ClusterFence;
  readonly clusterEpoch: () => number;
  readonly requestStop: () => void;
  readonly faults: FaultEdges | null;
};

export type Composed = NodeParts &
  Pick<PlacementParts, 'mover' | 'decommissioner' | 'returningNodes'> & {
    readonly client: PeerCalls;
    readonly condition: NodeStatus;
    readonly checkpointer: Checkpointer;
    readonly bulk: BulkLane;
    readonly security: Security;
    readonly idleMs: NodeIo['idleMs'];
  };

export function compose(needs: ComposeNeeds): Composed {
  const { config, clock, logger, addresses } = needs;
  const { nodeId: self } = config;
  const copies = config.replicationFactor + 1;
  const changed = new Signal(clock);
  const client = composeClient(needs);
  const peers = new Peers({ self, client, members: needs.members, startedAt: clock.monotonicMs() });
  const replySeal = composeReplySeal(needs);
  const hearReply = (from: NodeId, reply: unknown): void => {
    const messages = readReply(replySeal, from, reply);
    if (messages === null) logger.warn('malformed-reply', { member: from });
    else inbox.takeAnswers(from, messages);
  };
  const outbox = composeOutbox(needs, { client, peers, hearReply });
  const bulk = composeBulk(needs, outbox);
  const keeper = composeSnapshotStore(needs, () => groups);
  const onCatalogApplied = (): void => {
    void needs.clusterFence.note(groups.catalog?.machine.clusterId() ?? null);
    placement.mover.wake();
  };
  const groupsNeeds = { outbox, changed, bulk, keeper, client, peers, onCatalogApplied };
  const groups: Groups = composeGroups(needs, groupsNeeds);
  const inbox = new Inbox({ ...needs, groups });
  const condition = composeCondition(needs, groups, peers);
  const spaces = new Spaces({ groups, peers, changed, clock, copies });
  const catalogClient = new CatalogClient({ groups, peers, changed, clock, logger });
  const upgrade = new Upgrade({ release: needs.release, groups, peers, catalogClient, condition });
  const routing = new Routing();
  const forwarder = new Forwarder(peers, clock);
  const locator = new PrimaryLocator({ groups, peers, forwarder, spaces, routing });
  const requireWritable = (): void => condition.requireWritable();
  const hasLastingIds = (): boolean => upgrade.allows('lasting-operation-ids');
  const primaryHandler = new PrimaryHandler({ groups, hasLastingIds });
  const sending = { self: peers.self, groups, spaces, locator, routing, changed };
  const seedCount = addresses.otherSeeds + 1;
  const agreeOnVersion = (deadline: Deadline): Promise<void> => upgrade.found(deadline);
  const connected = { groups, peers, spaces, changed, condition, routing };
  const { viewSpaces, ...reading } = composeReading(needs, connected);
  const parts = { groups, peers, catalogClient, changed, condition, upgrade, bulk, viewSpaces };
  const placement: PlacementParts = composePlacement({ ...needs, ...parts });
  return {
    ...handedOn(needs),
    ...placement,
    ...composeBackup(needs, { groups, peers, keeper, changed, requireWritable }),
    ...reading,
    bulk,
    locator,
    routing,
    inbox,
    outbox,
    replySeal,
    changed,
    client,
    peers,
    groups,
    spaces,
    catalogClient,
    primaryHandler,
    memories: new Memories({ ...sending, primaryHandler, requireWritable }),
    initializer: new Initializer({ groups, peers, changed, clock, seedCount, agreeOnVersion }),
    upgrade,
    condition,
  };
}

function handedOn(needs: ComposeNeeds) {
  const { config, release, clock, logger, security, forced, requestStop, faults } = needs;
  const { fence, clusterFence } = needs;
  return {
    config,
    release,
    clock,
    logger,
    security,
    forced,
    requestStop,
    faults,
    fence,
    clusterFence,
    idleMs: needs.edges.idleMs,
  };
}

function composeReplySeal({ security, fence }: ComposeNeeds): ReplySeal {
  return { signer: security.signer, clusterEpoch: () => epochOfRequest(fence.own) };
}

function composeClient(needs: ComposeNeeds): PeerCalls {
  const { config, addresses, security, fence, clusterFence, faults, edges } = needs;
  const client = edges.callPeers({
    nodeId: config.nodeId,
    clusterEpoch: () => epochOfRequest(fence.own),
    cluster: () => clusterFence.own,
    localAddress: addresses.source,
    signer: security.signer,
    ca: security.tls?.ca ?? null,
    serverName: config.tls?.serverName,
    wrong: faults,
  });
  return logUnreachablePeers(client, needs);
}

function composeCondition(
  { config: { healMs }, clock, forced }: ComposeNeeds,
  groups: Groups,
  peers: Peers,
): NodeStatus {
  return new NodeStatus({ groups, peers, clock, healMs, forced });
}

type Connected = {
  readonly groups: Groups;
  readonly peers: Peers;
  readonly spaces: Spaces;
  readonly changed: Signal;
  readonly condition: NodeStatus;
  readonly routing: Routing;
};

type Reading = Pick<NodeParts, 'reports' | 'lastComparison' | 'recaller' | 'consolidation'> & {
  readonly viewSpaces: () => Promise<readonly SpaceView[]>;
};

/** Creates the parts that read memories without asking the primary: reports, recall, consolidation. */
function composeReading(needs: ComposeNeeds, connected: Connected): Reading {
  const { config, clock, storage, disk, edges } = needs;
  const { groups, peers, spaces, changed, condition, routing } = connected;
  const isPartitioned = (): boolean => condition.partition().isPartitioned;
  const reports = new Reports({
    groups,
    peers,
    clock,
    load: edges.sampleLoad(() => disk.space(config.dataRoot)),
    patternRoot: (group) => consolidation.patterns.root(group),
    walBytes: () => storage.wal.bytes(),
  });
  const lastComparison: NodeParts['lastComparison'] = {
    convergedAt: null,
    divergent: 0,
    wereUnequal: false,
  };
  const viewed = { groups, peers, reports, config, changed, clock, lastComparison };
  const consolidation = composeConsolidation({
    ...needs,
    groups,
    peers,
    spaces,
    isPartitioned,
    compare: (deadline) => compareCopies(viewed, deadline),
  });
  const recaller = new Recaller({ groups, peers, spaces, clock, routing, isPartitioned });
  const viewSpaces = async () => (await viewCluster(viewed)).spaces;
  return { reports, lastComparison, recaller, consolidation, viewSpaces };
}
