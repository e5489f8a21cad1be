/** Updates the gauges at each scrape, and counts what the API does. */
import type { Endpoint } from '../contract/endpoint.ts';
import { endpoints } from '../contract.ts';
import type { ApiError } from '../errors.ts';
import type { Finished } from '../http/dispatch.ts';
import type { OperationCount } from '../http/routes/operations.ts';
import { checkMemoryId } from '../model/check-memory.ts';
import type { SpaceId } from '../model/ids.ts';
import type { MemberState } from '../model/member.ts';
import type { Composed } from '../node/compose.ts';
import { membersOfCluster } from '../node/membership/roster.ts';
import { removedNodes } from '../node/placement/former-nodes.ts';
import { loadOf, nodeLoads, spacesWithoutQuorum } from '../node/placement/placement-view.ts';
import { imbalanceOf } from '../placement/imbalance.ts';
import { isUnderReplicated } from '../replication/missing-copies.ts';
import type { GroupStatus } from '../replication/status.ts';
import { unauthenticated } from '../security/principal.ts';
import type { Operation, OperationError } from './catalog.ts';
import type { RecentClients } from './clients.ts';
import { updateConsolidation } from './consolidation.ts';
import type { Metrics } from './registry.ts';
import { setCounter } from './set-counter.ts';

/** Status of a space whose primary is on this node. */
export type LedStatus = GroupStatus & { readonly space: SpaceId };

export type GaugeSources = Composed & {
  readonly led: readonly LedStatus[];
  readonly walLastSequence: number;
};

/** The operations that objectives are about. */
const operationOf = new Map<Endpoint, Operation>([
  [endpoints.remember, 'store'],
  [endpoints.rememberEpisode, 'store'],
  [endpoints.getMemory, 'recall'],
  [endpoints.recall, 'recall'],
  [endpoints.recallWithBody, 'recall'],
  [endpoints.deleteMemory, 'delete'],
  [endpoints.listMemories, 'query'],
  [endpoints.query, 'query'],
]);

/** True for an operation on memories, as opposed to one on the cluster. */
export function isOperation(endpoint: Endpoint): boolean {
  return operationOf.has(endpoint) || endpoint === endpoints.operate;
}

export function countFinished(metrics: Metrics, { endpoint, durationMs, error }: Finished): void {
  const operation = operationOf.get(endpoint);
  if (operation === undefined) return;
  metrics.operations.inc({ operation });
  metrics.operationDuration.observe({ operation }, durationMs / 1_000);
  const errorType = error === null ? null : errorTypeOf(error);
  if (errorType !== null) metrics.operationErrors.inc({ operation, error_type: errorType });
}

const objectiveMs = { store: 50, delete: 50, recall: 100, query: Infinity } as const;

export function countClient(clients: RecentClients, finished: Finished): void {
  const { endpoint, durationMs, error, principal, address, params } = finished;
  const isWork = isOperation(endpoint) && params['id'] !== checkMemoryId;
  if (isOperation(endpoint) && durationMs > objectiveMs[operationOf.get(endpoint) ?? 'store'])
    clients.countTrouble('late');
  if (isWork && error !== null && errorTypeOf(error) !== null) clients.countTrouble('failed');
  // These were refused before their key was known.
  if (principal === unauthenticated && (error?.status === 429 || error?.status === 503)) return;
  const { keyId, name } = principal;
  clients.countRequest({
    keyId,
    name,
    address,
    durationMs: isWork && principal !== unauthenticated ? durationMs : null,
  });
}

const operationOfKind = { store: 'store', get: 'recall', delete: 'delete' } as const;

/** A batch counts each of its operations; its duration is observed once for each kind of operation in it. */
export function countOperations(metrics: Metrics, done: OperationCount): void {
  const operation = operationOfKind[done.operation];
  metrics.operations.inc({ operation }, done.count);
  metrics.operationDuration.observe({ operation }, done.durationMs / 1_000);
  for (const error of done.errors) {
    const errorType = errorTypeOf(error);
    if (errorType !== null) metrics.operationErrors.inc({ operation, error_type: errorType });
  }
}

/** What is the client's mistake is no error of the service. */
function errorTypeOf(error: ApiError): OperationError | null {
  if (error.code === 'QUERY_TIMEOUT') return 'timeout';
  if (error.status === 503) return 'unavailable';
  return error.status >= 500 ? 'internal' : null;
}

export function updateGauges(metrics: Metrics, sources: GaugeSources): void {
  const { clock, condition, release } = sources;
  metrics.up.set(1);
  metrics.clock.set(clock.wallMs() / 1_000);
  metrics.buildInfo.set({ version: release.version }, 1);
  metrics.nodeDraining.set(condition.isDraining() ? 1 : 0);
  metrics.inFlightOperations.set(sources.inFlight.count);
  metrics.walLastSequence.set(sources.walLastSequence);
  metrics.snapshotLastSuccess.set(sources.snapshotStore.lastSuccess ?? 0);
  const { divergent } = sources.lastComparison;
  metrics.divergentCopies.set(divergent);
  metrics.divergence.set(divergent);
  updateConsolidation(metrics, sources);
  updateMembers(metrics, sources);
  updatePartition(metrics, sources);
  updateReplication(metrics, sources);
  updateRouting(metrics, sources);
  updatePlacement(metrics, sources);
}

const memberStateNumbers = { alive: 0, suspect: 1, dead: 2, left: 3, drained: 4 } as const;

function updateMembers(metrics: Metrics, { peers, condition, groups }: GaugeSources): void {
  const members = membersOfCluster(
    peers.members(),
    condition.voters(),
    removedNodes(groups.catalog),
  );
  const inState = (wanted: MemberState): number =>
    members.filter(({ state }) => state === wanted).length;
  metrics.membersAlive.set(inState('alive'));
  metrics.membersSuspect.set(inState('suspect'));
  metrics.membersDead.set(inState('dead'));
  metrics.membersLeft.set(inState('left'));
  metrics.members.set(members.length);
  metrics.memberState.reset();
  for (const { id, state, draining } of members) {
    const name = state === 'left' && draining ? 'drained' : state;
    metrics.memberState.set({ member: id }, memberStateNumbers[name]);
  }
}

const stateNumbers = { connected: 0, partitioned: 1, healing: 2 } as const;

function updatePartition(metrics: Metrics, { condition }: GaugeSources): void {
  const reach = condition.partition();
  metrics.partitioned.set(reach.isPartitioned ? 1 : 0);
  metrics.partitionState.set(stateNumbers[reach.state]);
  metrics.partitionReachable.set(reach.reachable);
  metrics.voters.set(reach.total);
  metrics.partitionTotal.set(reach.total);
  metrics.partitionRatio.set(reach.total === 0 ? 0 : reach.reachable / reach.total);
  const { detected, healed } = condition.partitionCounters;
  setCounter(metrics.partitionsDetected, {}, detected);
  setCounter(metrics.partitionsHealed, {}, healed);
}

function updateReplication(metrics: Metrics, { led, peers, config }: GaugeSources): void {
  const members = peers.view();
  const wanted = config.replicationFactor + 1;
  const lacking = led.filter((status) => isUnderReplicated({ ...status, members, wanted }));
  metrics.underReplicatedSpaces.set(lacking.length);
}

function updateRouting(
  metrics: Metrics,
  { routing, locator }: Pick<GaugeSources, 'routing' | 'locator'>,
): void {
  for (const { operation, strategy, count } of routing.requests) {
    setCounter(metrics.routerRequests, { operation, strategy }, count);
  }
  for (const [operation, count] of routing.retries) {
    setCounter(metrics.routerRetries, { operation }, count);
  }
  setCounter(metrics.routerFallbacks, {}, routing.fallbacks);
  metrics.routerOpenBreakers.set(locator.troubled.length);
}

function updatePlacement(metrics: Metrics, sources: GaugeSources): void {
  const { groups, peers, rebalancer, stuck } = sources;
  setCounter(metrics.rebalancePlans, {}, rebalancer.plans);
  metrics.rebalanceStuck.set(stuck.isStuck(groups.catalog?.machine.rebalance() ?? null) ? 1 : 0);
  metrics.spacesPerNode.reset();
  if (groups.catalog === null) return;
  const loads = nodeLoads(groups.catalog.machine, peers.members());
  const silenced = spacesWithoutQuorum(groups.catalog.machine, peers.members());
  metrics.spacesWithoutQuorum.set(silenced.length);
  metrics.imbalance.set(imbalanceOf(loads));
  const versions = groups.catalog.machine.spaces().map(({ version }) => version);
  metrics.assignments.reset();
  metrics.assignments.inc(versions.reduce((sum, version) => sum + version, 0));
  for (const node of groups.catalog.machine.nodes()) {
    metrics.spacesPerNode.set({ node }, loadOf(groups.catalog.machine, node).copies);
  }
}
