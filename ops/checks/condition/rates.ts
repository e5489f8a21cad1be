// The symptoms that only a period shows: errors, refusals, latency and lag. One stall or failover hits many requests at
// once, so a count alone proves nothing: the trouble must also go on through the period. Pure functions.
import type { Look } from './look.ts';
import { countAbove, hasRestarted, type Metrics, sumMetric, sumUp } from './metrics.ts';
import { isDrained, reportCopies } from './states.ts';
import { limits, type Symptom } from './symptom.ts';

export type Counter = (metrics: Metrics) => number;

/** `doubt`: too much to call it calm, and too little to call it wrong. */
export type Rated = Symptom & { readonly level: 'doubt' | 'wrong' };

export const durations = 'engram_memory_operation_duration_seconds';
export const objectives = {
  writes: { operations: ['store', 'delete'], seconds: limits.write },
  reads: { operations: ['recall'], seconds: limits.read },
} as const;

const allowedShare = 1 - limits.quantile;
/** Failures, refusals or late copies that are more than an accident. */
const eventsMin = 3;
/** Operations that a busy host does not delay by chance: so many over the objective, or so many far over it. */
const lateMin = 40;
const farMin = 4;
const farFactor = 4;
/** So many late operations are no accident if they are also most of all. */
const burstMin = 200;
/** So many operations have a P99 of their own: three standard deviations above the allowed count are enough. */
const sampleMin = 1_000;
/** A smaller share of slow requests may be no more than a busy host. */
const slowShare = 0.2;

/** By how much the counter grew from each look to the next, on one node or on all. */
function listGrowth(looks: readonly Look[], count: Counter, only?: string): readonly number[] {
  const last = new Map<string, Metrics>();
  const steps = looks.map(({ readings }) =>
    readings.map(({ node, metrics }) => {
      const before = last.get(node);
      last.set(node, metrics);
      if (before === undefined || node !== (only ?? node)) return 0;
      return Math.max(0, count(metrics) - (hasRestarted(before, metrics) ? 0 : count(before)));
    }),
  );
  return steps.slice(1).map(sumUp);
}

export function sumGrowth(looks: readonly Look[], count: Counter, only?: string): number {
  return sumUp(listGrowth(looks, count, only));
}

/** It happened in at least three steps, in both halves of the period, and not just briefly around its middle. */
function goesOn(steps: readonly number[]): boolean {
  const half = Math.floor(steps.length / 2);
  const isOften = steps.filter((count) => count > 0).length >= eventsMin;
  const span = steps.findLastIndex(Boolean) - steps.findIndex(Boolean) + 1;
  const isLong = span >= steps.length / 3;
  return isOften && isLong && sumUp(steps.slice(0, half)) > 0 && sumUp(steps.slice(half)) > 0;
}

/** Counts the operations of a kind that took longer; all of them without `seconds`. */
export function countOperations(kind: keyof typeof objectives, seconds?: number): Counter {
  return (metrics) =>
    sumUp(
      objectives[kind].operations.map((operation) =>
        seconds === undefined
          ? sumMetric(metrics, `${durations}_count`, { operation })
          : countAbove(metrics, durations, seconds, { operation }),
      ),
    );
}

const countErrors: Counter = (metrics) => sumMetric(metrics, 'engram_operation_errors_total');
const countShed: Counter = (metrics) => sumMetric(metrics, 'engram_shed_requests_total');
/** A key's own limit is somebody's decision about that client. */
const countRefusals: Counter = (metrics) =>
  countShed(metrics) + sumMetric(metrics, 'engram_rate_limited_requests_total', { limit: 'node' });

export function findRates(looks: readonly Look[]): readonly Rated[] {
  const nodes = looks.at(-1)?.readings.map(({ node }) => node) ?? [];
  return [
    ...nodes.flatMap((node) => findFailures(looks, node)),
    ...findLatency(looks, 'writes', nodes),
    ...findLatency(looks, 'reads', nodes),
    ...findLag(looks),
  ];
}

/**
 * Returns the rates that show trouble which was just seen. A few late operations may be a busy host. But after a slow
 * minute, they show that its trouble goes on.
 */
export function findLastingRates(looks: readonly Look[]): readonly Rated[] {
  const { wasSlow } = countLastMinute(looks.at(-1) ?? { readings: [] });
  return findRates(looks).filter(
    ({ kind, level }) => level === 'wrong' || (wasSlow && kind in objectives),
  );
}

function findFailures(looks: readonly Look[], node: string): readonly Rated[] {
  const all = sumGrowth(looks, (metrics) => sumMetric(metrics, 'engram_operations_total'), node);
  const overloaded = sumGrowth(looks, countShed, node) > 0;
  const kinds = [
    ['refusals', countRefusals, `${node} refuses requests`],
    ['errors', countErrors, `requests through ${node} fail`],
  ] as const;
  return kinds.flatMap(([kind, count, text]) => {
    const steps = listGrowth(looks, count, node);
    if (sumUp(steps) <= limits.errorShare * all) return [];
    const detail = `${sumUp(steps)} ${kind} with ${all} operations`;
    return { kind, node, text, detail, overloaded, level: goesOn(steps) ? 'wrong' : 'doubt' };
  });
}

/** A client that sends in bursts is late only during them, so a calm moment between two bursts proves nothing. */
export function isMostlyLate(looks: readonly Look[], kind: keyof typeof objectives): boolean {
  const late = sumGrowth(looks, countOperations(kind, objectives[kind].seconds));
  return late >= burstMin && late > sumGrowth(looks, countOperations(kind)) / 2;
}

function findLatency(
  looks: readonly Look[],
  kind: keyof typeof objectives,
  nodes: readonly string[],
): readonly Rated[] {
  const { seconds } = objectives[kind];
  const [countAll, countLate] = [countOperations(kind), countOperations(kind, seconds)];
  const all = sumGrowth(looks, countAll);
  const late = listGrowth(looks, countLate);
  if (sumUp(late) <= allowedShare * all) return [];
  const far = listGrowth(looks, countOperations(kind, farFactor * seconds));
  // With few operations, it is enough that nearly all are late, also through one node.
  const mostly = [undefined, ...nodes]
    .map((node) => ({ node, steps: listGrowth(looks, countLate, node) }))
    .filter(({ node, steps }) => sumUp(steps) > 0.7 * sumGrowth(looks, countAll, node));
  const allowed = allowedShare * all;
  const fewest = sumUp(late) > slowShare * all ? lateMin / 2 : lateMin;
  const least = all >= sampleMin ? allowed + 3 * Math.sqrt(allowed) : fewest;
  const isWrong =
    isMostlyLate(looks, kind) ||
    (sumUp(late) >= least && goesOn(late)) ||
    (sumUp(far) >= farMin && goesOn(far)) ||
    mostly.some(({ steps }) => goesOn(steps));
  const isFew = sumUp(late) < lateMin / 5 && sumUp(late) <= all / 3 && all < sampleMin / 3;
  if (!isWrong && sumUp(far) === 0 && isFew && mostly.length === 0) return [];
  const text = `the P99 of ${kind} is over ${1_000 * seconds} ms`;
  const detail = `${sumUp(late)} of ${all} took longer, ${sumUp(far)} over ${1_000 * farFactor * seconds} ms${kind === 'writes' ? describeSyncs(looks) : ''}`;
  return [{ kind, node: null, text, detail, level: isWrong ? 'wrong' : 'doubt' }];
}

/** No node stands out when all disks are slow. */
function describeSyncs(looks: readonly Look[]): string {
  const grow = (part: string) =>
    sumGrowth(looks, (metrics) => sumMetric(metrics, `engram_wal_sync_duration_seconds_${part}`));
  const mean = grow('sum') / grow('count');
  return mean > limits.write / 2
    ? `; a sync to disk takes ${Math.round(1_000 * mean)} ms on average`
    : '';
}

function findLag(looks: readonly Look[]): readonly Rated[] {
  const name = 'engram_replication_lag_seconds';
  return (looks.at(-1)?.readings ?? []).flatMap(({ node, metrics: last }) =>
    (last.get(`${name}_count`) ?? []).flatMap(({ labels }): readonly Rated[] => {
      const countLate: Counter = (metrics) => countAbove(metrics, name, limits.lag, labels);
      if (countLate(last) === 0) return [];
      const steps = listGrowth(looks, countLate, node);
      const all = sumGrowth(looks, (metrics) => sumMetric(metrics, `${name}_count`, labels), node);
      if (sumUp(steps) <= allowedShare * all) return [];
      const detail = `more than ${limits.lag} s behind ${node}`;
      const level = goesOn(steps) ? 'wrong' : 'doubt';
      return [{ ...reportCopies(labels['replica'] ?? null, true), detail, peers: [node], level }];
    }),
  );
}

/** Whether the last minute was bad enough for an alert. A node that does not say is judged since its start. */
export function wasTroubled({ readings }: Look): boolean {
  const counts = readings.map(({ recent, metrics }) =>
    recent
      ? recent.late + recent.failed
      : countErrors(metrics) +
        countRefusals(metrics) +
        countOperations('writes', limits.write)(metrics) +
        countOperations('reads', limits.read)(metrics),
  );
  return sumUp(counts) >= limits.latePerMinute;
}

/** How many requests the nodes have served in the last minute, and how many were slow or failed. */
export function countLastMinute({ readings }: Pick<Look, 'readings'>) {
  const counts = readings.flatMap(({ recent }) => recent ?? []);
  const late = sumUp(counts.map((one) => one.late));
  const all = sumUp(counts.flatMap(({ clients }) => clients.map(({ requests }) => requests)));
  const failed = sumUp(counts.map((one) => one.failed));
  return { late, failed, all, wasSlow: late >= Math.max(limits.latePerMinute, slowShare * all) };
}

/** What an all-clear rests on. */
export function describePeriod(looks: readonly Look[]): readonly string[] {
  const all = sumGrowth(looks, countOperations('writes'));
  const late = sumGrowth(looks, countOperations('writes', limits.write));
  const limited = sumGrowth(looks, (metrics) =>
    sumMetric(metrics, 'engram_rate_limited_requests_total', { limit: 'key' }),
  );
  return [
    all === 0
      ? 'No client wrote meanwhile, so writes were not timed'
      : `${late} of ${all} writes took over ${1_000 * limits.write} ms${late > allowedShare * all ? ', too few or too briefly to count' : ''}`,
    ...(limited > 0 ? [`${limited} requests were over the limit of their own key`] : []),
  ];
}

/** A drain moves the primaries, but not the clients. */
export function describeDrained(looks: readonly Look[]): readonly string[] {
  const last = looks.at(-1);
  const count: Counter = (metrics) => sumMetric(metrics, 'engram_operations_total');
  return (last?.readings ?? [])
    .filter(({ node }) => last && isDrained(last, node) && sumGrowth(looks, count, node) > 0)
    .map(
      ({ node }) => `Clients still use the drained node ${node}: take it out of the load balancer`,
    );
}
