// What the nodes did between two readings of their metrics, and what stands out. Pure functions.
import type { Outlier } from '../../checks/comparison/outliers.ts';
import { type Metrics, sumMetric } from '../../checks/condition/metrics.ts';

/** Figures are per second or means; a mean is null without an event. */
export type Traffic = {
  readonly node: string;
  readonly operations: number;
  readonly errors: number;
  /** Requests that the node refused unread, because it had too many. */
  readonly refused: number;
  readonly mean_ms: number | null;
  readonly sync_ms: number | null;
};

export type TrafficVerdict = {
  readonly code: 'overloaded' | 'rate-limited' | 'slow-disk' | 'failing' | 'slow-node' | 'all-slow';
  readonly node: string | null;
};

/** The objective for reads. Writes have 50 ms, so a disk that needs this long misses it alone. */
const slowOperationMs = 100;
const slowSyncMs = 50;
/** A node stands out if it is this many times slower than the next: those that wait for a slow one are all slow. */
const factor = 3;

/** Undefined if the node restarted between the readings, which resets its counters. */
export function trafficOf(
  node: string,
  [before, after]: readonly [Metrics, Metrics],
  seconds: number,
): Traffic | undefined {
  const growth = (name: string): number => sumOf(after, name) - sumOf(before, name);
  if (growth('process_start_time_seconds') !== 0) return undefined;
  const meanMs = (name: string): number | null =>
    growth(`${name}_count`) > 0 ? (1_000 * growth(`${name}_sum`)) / growth(`${name}_count`) : null;
  return {
    node,
    operations: growth('engram_operations_total') / seconds,
    errors: growth('engram_operation_errors_total') / seconds,
    refused: growth('engram_shed_requests_total') / seconds,
    mean_ms: meanMs('engram_memory_operation_duration_seconds'),
    sync_ms: meanMs('engram_wal_sync_duration_seconds'),
  };
}

/** A query reads a whole space, and has no objective for its time. */
function sumOf(metrics: Metrics, name: string): number {
  const queries = name.includes('_duration_')
    ? sumMetric(metrics, name, { operation: 'query' })
    : 0;
  return sumMetric(metrics, name) - queries;
}

/** What means and totals do not show. */
type Signs = {
  /** At the quantile and the thresholds of the alert. */
  readonly isLate?: boolean;
  readonly isLimited?: boolean;
  readonly outlier?: Outlier | undefined;
};

/** The likeliest cause; null if nothing stands out. */
export function judgeTraffic(
  nodes: readonly Traffic[],
  { isLate, isLimited, outlier }: Signs = {},
): TrafficVerdict | null {
  if (nodes.some(({ refused }) => refused > 0)) return { code: 'overloaded', node: null };
  if (outlier?.kind === 'client' && nodes.some(({ errors }) => errors > 0))
    return { code: 'overloaded', node: null };
  if (isLimited) return { code: 'rate-limited', node: null };
  const disk = outlier?.kind === 'client' ? undefined : slowest(nodes, 'sync_ms', slowSyncMs);
  if (disk !== undefined) return { code: 'slow-disk', node: disk };
  const cause = outlier?.kind === 'node' ? outlier.name : undefined;
  const [failing] = nodes.toSorted((left, right) => right.errors - left.errors);
  if (failing !== undefined && failing.errors > 0)
    return { code: 'failing', node: cause ?? failing.node };
  if (!isLate && !nodes.some(({ mean_ms: mean }) => mean !== null && mean > slowOperationMs))
    return null;
  const slow = outlier ? cause : slowest(nodes, 'mean_ms', slowOperationMs);
  return slow === undefined ? { code: 'all-slow', node: null } : { code: 'slow-node', node: slow };
}

function slowest(
  nodes: readonly Traffic[],
  figure: 'mean_ms' | 'sync_ms',
  limitMs: number,
): string | undefined {
  const known = nodes
    .flatMap(({ node, [figure]: ms }) => (ms === null ? [] : [{ node, ms }]))
    .sort((left, right) => right.ms - left.ms);
  const [worst, next] = known;
  if (worst === undefined || next === undefined) return undefined;
  return worst.ms > limitMs && worst.ms > factor * next.ms ? worst.node : undefined;
}
