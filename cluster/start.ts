/**
 * Runs one node: creates its parts in order, starts them, owns the tick, and stops them in reverse.
 *
 * Start: bind the ports (a second start of the same configuration ends here) → read the disk → join → answer.
 * Stop: refuse writes → transfer the primary roles → leave → finish requests → sync and close the disk.
 */

import { warnOfConfig } from './config/warnings.ts';
import type { NodeConfig } from './config.ts';
import { StartError } from './errors.ts';
import { type Answering, answerBy, answerRequests, refuseRequests } from './http/answer.ts';
import type { HttpServer, HttpServerOptions } from './http/server.ts';
import type { Clock } from './io/clock.ts';
import { Deadline } from './io/deadline.ts';
import type { Disk } from './io/disk.ts';
import type { Logger } from './io/logger.ts';
import type { Random } from './io/random.ts';
import { NodeMetrics } from './metrics/node-metrics.ts';
import { catalogGroup } from './model/ids.ts';
import type { Member } from './model/member.ts';
import type { Release } from './model/release.ts';
import { fenceTransport } from './net/fenced-transport.ts';
import { createResolver } from './net/hosts.ts';
import { type Composed, compose } from './node/compose.ts';
import { explainDiskFailure } from './node/disk/disk-failure.ts';
import { type IdentityKeeper, isDraining } from './node/disk/identity.ts';
import { openData } from './node/disk/open-data.ts';
import { leaveFolder } from './node/disk/running.ts';
import type { Storage } from './node/disk/storage.ts';
import type { FaultEdges } from './node/fault-edges.ts';
import { logRefills } from './node/groups/refill-log.ts';
import { type Addresses, resolveAddresses } from './node/membership/addresses.ts';
import { EpochFence } from './node/membership/epoch-fence.ts';
import { openForcedMode } from './node/membership/forced-mode.ts';
import { createMembership, type Membership, openSwimSocket } from './node/membership/membership.ts';
import { type SeedWatch, watchSeeds } from './node/membership/seed-watch.ts';
import type { NodeIo } from './node/node-io.ts';
import { consolidationTasks } from './node/patterns/consolidation.ts';
import { PeriodicTasks } from './node/periodic-tasks.ts';
import { endOverdue } from './node/placement/overdue.ts';
import { watchCopies } from './node/reports/cluster-view.ts';
import { openSecurity } from './node/security.ts';
import { IndexKeeper } from './node/spaces/index-keeper.ts';
import { Turns } from './node/turns.ts';
import { versionInLog } from './placement/settings.ts';

export type NodeDeps = {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly edges: NodeIo & {
    /** Listens for requests of clients and of other nodes; rejects with a `StartError` if it cannot. */
    readonly serve: (options: HttpServerOptions) => Promise<HttpServer>;
  };
  readonly logger: Logger;
  readonly random: Random;
  /** The release of this program. */
  readonly release: Release;
  /** Called when a client requests the node's stop over HTTP. */
  readonly onStopRequested: () => void;
  /** The node cannot continue: the disk failed, or another node has its id. */
  readonly onFatal: (reason: string) => void;
  /** Fault injection of a test node; its disk and clock are the ones above. */
  readonly faults: FaultEdges | null;
};

export type RunningNode = {
  readonly addresses: Addresses;
  /** Leaves the cluster gracefully; resolves when everything is closed. */
  stop(): Promise<void>;
};

/** Time limit for requests in flight after the node began to stop, milliseconds. */
const stopGraceMs = 2_000;
/** How long the other copies get to take over as primary, milliseconds. */
const handOverMs = 1_000;
const maintenanceMs = 1_000;
/** How often a node that misses a seed, or all other members, resolves its seeds again, milliseconds. */
const seedsMs = 5_000;
/** Spaces whose lag is sampled in one round of maintenance. */
const lagSamplesMax = 500;
/**
 * The coordinator compares all copies this often, so that a divergence is seen without a request for it, milliseconds.
 */
const comparisonMs = 10_000;

export async function startNode(config: NodeConfig, deps: NodeDeps): Promise<RunningNode> {
  const { clock, disk, edges, logger, onFatal } = deps;
  let answering = refuseRequests(config.nodeId);
  const security = await openSecurity(config, { clock, disk, logger });
  const http = await edges.serve({
    ...config.http,
    tls: security.tls,
    ...answerBy(() => answering),
  });
  warnOfConfig(config, logger);
  const { signer } = security;
  const socket = await openSwimSocket(config, { edges, signer, wrong: deps.faults, logger });
  const resolve = createResolver({ hostsFile: config.hostsFile });
  const addresses = await resolveAddresses(config, http.port, { resolve, logger });
  const onFailed = (cause: unknown): void => onFatal(explainDiskFailure(cause));
  const { identity, storage, clusterFence } = await openData(config, { ...deps, onFailed });
  let parts: Composed | null = null;
  const fence = new EpochFence({
    clock,
    logger: logger.child('epoch'),
    own: () => identity.current.clusterEpoch,
    holdsNothing: () => parts?.groups.hosts().length === 0,
    adopt: (clusterEpoch) => {
      identity.change({ clusterEpoch }).catch(onFailed);
      membership.forgetOthers();
    },
  });
  const onForeign = fence.meet.bind(fence);
  const membership = createMembership(
    socket === null ? null : fenceTransport(socket, { own: () => fence.own, onForeign }),
    {
      config,
      self: selfRecord(config, deps, addresses, isDraining(identity.current)),
      seeds: addresses.seeds,
      lastIncarnation: identity.current.incarnation,
    },
    {
      ...deps,
      onMemberChanged: (member) => parts !== null && noteMember(parts, member),
      onIncarnation: (incarnation) => noteIncarnation(identity, incarnation, logger),
      onIdentityRefused: (heldBy) => onFatal(`Another node uses the id of this node: ${heldBy}.`),
      cluster: { own: () => clusterFence.own, onForeign: clusterFence.meet.bind(clusterFence) },
    },
  );
  parts = compose({
    ...deps,
    config,
    release: deps.release,
    addresses,
    storage,
    security,
    forced: await openForcedMode(disk, deps.clock, config.dataRoot),
    members: () => membership.members(),
    identity,
    announceDraining: (draining) => membership.setDraining(draining),
    fence,
    clusterFence,
    clusterEpoch: () => identity.current.clusterEpoch.number,
    requestStop: deps.onStopRequested,
  });
  const seeds = watchSeeds({ config, addresses, resolve, logger, membership });
  const running = { parts, http, membership, storage, addresses, disk, onFatal, seeds };
  return await run(running, (ready) => {
    answering = ready;
  });
}

type Running = {
  readonly parts: Composed;
  readonly http: HttpServer;
  readonly membership: Membership;
  readonly storage: Storage;
  readonly addresses: Addresses;
  readonly disk: Disk;
  readonly onFatal: (reason: string) => void;
  readonly seeds: SeedWatch;
};

async function run(node: Running, setAnswering: (ready: Answering) => void): Promise<RunningNode> {
  const { parts, storage, membership, addresses } = node;
  const metrics = new NodeMetrics(node);
  for (const member of membership.members()) noteMember(parts, member);
  parts.groups.start();
  const foreign = parts.upgrade.whyForeign(
    versionInLog(storage.recovered.get(catalogGroup)?.entries ?? []) ?? undefined,
  );
  if (foreign !== null) throw new StartError(foreign);
  membership.start();
  void parts.snapshotStore
    .start()
    .catch((cause: unknown) => parts.logger.warn('snapshots-not-read', { cause }));
  const { config, clock, groups } = parts;
  const indexes = new IndexKeeper(groups);
  const lagTurns = new Turns(lagSamplesMax);
  const noteRefills = logRefills(groups, parts.logger);
  const tasks = new PeriodicTasks(clock, config.nodeId);
  tasks.add(maintenanceMs, () => {
    const foreign = parts.upgrade.whyForeign();
    if (foreign !== null) node.onFatal(foreign);
    parts.maintenance.run();
    parts.rebalancer.run();
    parts.decommissioner.run();
    parts.returningNodes.run();
    parts.stuck.observe(groups.catalog?.machine.rebalance() ?? null);
    parts.condition.partition();
    if (parts.condition.forcedSince() !== null) parts.groups.handOver();
    void endOverdue(parts);
    // Called here and not on a timer of its own: each further wake-up a second costs an idle node 0.06 % of a CPU.
    parts.consolidation.fullSyncs.run();
    parts.repairs.run();
    noteRefills();
    parts.checkpointer.runIfDue();
    void indexes.run();
    metrics.sampleLag(lagTurns.next(groups.spaces.values()));
  });
  for (const { everyMs, run } of consolidationTasks(parts.consolidation, config))
    tasks.add(everyMs, run);
  tasks.add(comparisonMs, () => {
    if (groups.catalog?.status().role === 'primary')
      void watchCopies(parts, new Deadline(comparisonMs, clock));
    else parts.lastComparison.divergent = 0;
  });
  tasks.add(seedsMs, () => void node.seeds.look());
  const unwatch = parts.security.watch();
  setAnswering(answerRequests(parts, metrics));
  if (!config.clustered) {
    await parts.initializer.initialize({ expectedNodes: 1 }, new Deadline(10_000, clock));
  }
  let stopped: Promise<void> | null = null;
  return {
    addresses,
    stop() {
      stopped ??= stop(node, () => {
        tasks.stop();
        unwatch();
      });
      return stopped;
    },
  };
}

async function stop(node: Running, endTasks: () => void): Promise<void> {
  const { parts, http, membership, storage, disk } = node;
  parts.condition.noteStopping();
  await transferPrimaries(parts);
  membership.leave();
  await http.close(stopGraceMs);
  endTasks();
  parts.mover.stop();
  parts.groups.stop();
  parts.bulk.stop();
  parts.client.close();
  await parts.snapshotStore.stop();
  await parts.checkpointer.stop();
  await storage.close();
  await membership.close();
  await leaveFolder(disk, parts.config.dataRoot);
}

/** Starts leadership transfer and waits a moment; a group that has not finished elects a primary after the stop. */
async function transferPrimaries({ groups, peers, changed, clock }: Composed): Promise<void> {
  if (peers.alive().length < 2) return;
  const holds = (): boolean => groups.hosts().some((host) => host.status().role === 'primary');
  groups.handOver();
  const deadline = new Deadline(handOverMs, clock);
  while (holds() && !deadline.isOver) await changed.wait(20);
}

function noteMember(
  { peers, groups, changed, condition, consolidation }: Composed,
  member: Member,
): void {
  peers.note(member);
  groups.setMembers(peers.view());
  consolidation.gossiper.noteMember(member);
  condition.partition();
  changed.notify();
}

function noteIncarnation(identity: IdentityKeeper, incarnation: number, logger: Logger): void {
  identity
    .change({ incarnation })
    .catch((cause: unknown) => logger.error('identity-not-written', { cause }));
}

function selfRecord(
  config: NodeConfig,
  { release, clock }: NodeDeps,
  addresses: Addresses,
  draining: boolean,
) {
  return {
    id: config.nodeId,
    swimAddress: addresses.swim,
    httpAddress: addresses.http,
    version: release.version,
    draining,
    startedAt: clock.wallMs(),
  };
}
