/** Routes for the status of this node: partition, health, minority mode and metrics. */

import { endpoints, type ResponseOf } from '../../contract.ts';
import type { Metrics } from '../../metrics/registry.ts';
import { membersOfCluster } from '../../node/membership/roster.ts';
import type { NodeParts } from '../../node/parts.ts';
import { removedNodes } from '../../node/placement/former-nodes.ts';
import { type Route, type RouteResult, route } from '../route.ts';

type Parts = Pick<
  NodeParts,
  | 'clock'
  | 'clusterFence'
  | 'condition'
  | 'config'
  | 'fence'
  | 'forced'
  | 'groups'
  | 'logger'
  | 'peers'
  | 'release'
>;

type StatusParts = Parts & {
  /** The metrics, brought up to date. */
  readonly currentMetrics: () => Promise<Metrics>;
};

export function statusRoutes(parts: StatusParts): readonly Route[] {
  return [
    route(endpoints.getPartitionStatus, () => partitionStatus(parts)),
    route(endpoints.getHealth, () => health(parts)),
    route(endpoints.getAlive, () => ({ body: '' })),
    route(endpoints.forceMinorityMode, async ({ body: { ttl_seconds: ttl } }) => {
      await parts.forced.force(ttl === undefined ? null : ttl * 1_000);
      parts.groups.handOver();
      const until = parts.condition.forcedUntil();
      parts.logger.warn('read-only-forced', { operation: 'force-minority-mode', until });
      return { body: forcedMode(parts) };
    }),
    route(endpoints.clearMinorityMode, async () => {
      await parts.forced.clear();
      parts.logger.info('read-only-cleared', { operation: 'force-minority-mode' });
      return { body: forcedMode(parts) };
    }),
    route(endpoints.getMetrics, ({ headers }) => metricsAnswer(parts, headers.accept)),
    route(endpoints.getMetricsUpstream, ({ headers }) => metricsAnswer(parts, headers.accept)),
  ];
}

/** Prometheus text, unless the client accepts JSON and nothing else. */
async function metricsAnswer(
  { currentMetrics }: Pick<StatusParts, 'currentMetrics'>,
  accept: string | undefined,
): Promise<RouteResult<string>> {
  const metrics = await currentMetrics();
  if (accept?.split(';')[0]?.trim() === 'application/json') {
    const body = `${JSON.stringify(await metrics.toJson())}\n`;
    return { body, contentType: 'application/json' };
  }
  return {
    body: await metrics.toText(),
    contentType: 'text/plain; version=0.0.4; charset=utf-8',
  };
}

function isWritable({ condition }: Parts): boolean {
  const { isMajority } = condition.partition();
  return isMajority && condition.isInitialized() && condition.forcedSince() === null;
}

function forcedMode(parts: Parts): ResponseOf<'forceMinorityMode'> {
  const since = parts.condition.forcedSince();
  return {
    node_id: parts.config.nodeId,
    forced: since !== null,
    since,
    until: parts.condition.forcedUntil(),
    mode: isWritable(parts) ? 'read_write' : 'read_only',
  };
}

function partitionStatus(parts: Parts) {
  const { condition, peers } = parts;
  const reach = condition.partition();
  return {
    body: {
      node_id: peers.self,
      partitioned: reach.isPartitioned,
      is_majority: reach.isMajority,
      mode: isWritable(parts) ? ('read_write' as const) : ('read_only' as const),
      state: reach.state,
      reachable: reach.reachable,
      total: reach.total,
      since: new Date(reach.sinceWallMs).toISOString(),
      forced: condition.forcedSince() !== null,
      forced_until: condition.forcedUntil(),
      unreachable: [...reach.unreachable],
      missing: [...reach.missing],
      suspected_cause: reach.suspectedCause,
      members: membersOfCluster(
        peers.members(),
        condition.voters(),
        removedNodes(parts.groups.catalog),
      ).map(({ id, state }) => ({
        id,
        state,
      })),
    },
  };
}

function health(parts: Parts) {
  const { condition, config, release, clock } = parts;
  const broken = brokenReasons(parts);
  const reasons = [...broken, ...degradedReasons(parts)];
  const degraded = reasons.length > 0 ? ('degraded' as const) : ('healthy' as const);
  return {
    status: broken.length > 0 ? 503 : 200,
    body: {
      status: broken.length > 0 ? ('unhealthy' as const) : degraded,
      reasons,
      service: 'engram' as const,
      version: release.version,
      timestamp: new Date(clock.wallMs()).toISOString(),
      node_id: config.nodeId,
      draining: condition.isDraining(),
      initialized: condition.isInitialized(),
    },
  };
}

/** A node that is refused by the seeds and has no majority of its own can neither write nor read current data. */
function brokenReasons(parts: Parts): string[] {
  const { condition } = parts;
  const refusal = condition.partition().isMajority ? null : refusalOf(parts);
  return [
    ...(condition.isStopping() ? ['The node is stopping.'] : []),
    ...(refusal === null ? [] : [refusal]),
  ];
}

/** Why the seeds refuse this node; null if there is no reason. */
function refusalOf({ fence, clusterFence }: Parts): string | null {
  return clusterFence.refusal() ?? fence.refusal();
}

function degradedReasons(parts: Parts): string[] {
  const { condition } = parts;
  const { isMajority, reachable, total } = condition.partition();
  const unfilled = parts.groups.unfilled().length;
  return [
    ...(isMajority ? [refusalOf(parts) ?? []].flat() : []),
    ...(condition.isInitialized() ? [] : ['The cluster is not initialized.']),
    ...(condition.forcedSince() === null ? [] : [readOnlyReason(condition.forcedUntil())]),
    ...(unfilled === 0
      ? []
      : [
          `The node started without its data: ${unfilled} of its copies cannot vote until they are filled.`,
        ]),
    ...(isMajority ? [] : [`${reachable} of ${total} nodes reachable: writes are refused.`]),
  ];
}

function readOnlyReason(until: string | null): string {
  return `The node is forced to be read-only: force-minority-mode is on${until === null ? '' : ` until ${until}`}.`;
}
