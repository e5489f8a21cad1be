// Judges a sustained load by the specification's criteria, window by window. Pure.
import type { Measurement } from '../load/measure.ts';
import type { RunPlan } from '../load/plan.ts';
import { peakOf, type ResourceSample, type SampledResource } from '../load/resources.ts';
import { disturbanceOf } from '../load/summary.ts';
import type { WindowFigures } from '../load/windows.ts';
import { atLeast, atMost, type Findings, none } from './check.ts';
import type { Criterion } from './report.ts';

const p99Max = 100;
/** Shorter runs are still warming up, so growth means nothing there. Milliseconds. */
export const driftFromMs = 600_000;

export function judgeLoad(load: Measurement, plan: RunPlan): Findings {
  const { windows, resources, latency_ms: latency, distribution } = load;
  const worst = (
    name: string,
    read: (window: WindowFigures) => number | null,
    limit: number,
    unit: string,
  ) => {
    const values = windows.flatMap((window) => read(window) ?? []);
    const criterion = atMost(
      `${name}, worst window`,
      values.length === 0 ? null : Math.max(...values),
      limit,
      unit,
    );
    const over = values.filter((value) => value > limit).length;
    return over === 0
      ? criterion
      : {
          ...criterion,
          observed: `${criterion.observed}; ${over} of ${windows.length} windows are above the limit`,
        };
  };
  const byNode = [...Map.groupBy(resources, ({ node }) => node)];
  const restarted = byNode.filter(
    ([, all]) => new Set(valuesOf(all, 'started').map(Math.round)).size > 1,
  );
  const criteria = [
    atLeast('Operations a second', load.achieved_rate, plan.rate * 0.99),
    worst('p99', p99Of, p99Max, 'ms'),
    worst('Errors', ({ errors }) => errors * 100, 0.1, '%'),
    worst('Replication lag', ({ lag_seconds: lag }) => lag, 1, 's'),
    atMost('p50', latency.p50, 20, 'ms'),
    atMost('p90', latency.p90, 50, 'ms'),
    atMost('p99.9', latency.p999, 200, 'ms'),
    atMost('CPU of the busiest host', peakOf(resources, 'host_cpu_pct')?.value, 80, '%'),
    atMost('Memory of the fullest host', peakOf(resources, 'host_memory_pct')?.value, 80, '%'),
    none(
      'Nodes that restarted',
      restarted.map(([node]) => node),
    ),
    ...(plan.duration < driftFromMs ? [] : driftOf(load, plan)),
  ];
  // A late generator can only make the figures worse, so it casts doubt on a miss, but not on a pass.
  const isExcused = load.verdict === 'inconclusive' && criteria.some(({ met }) => !met);
  const perSecond = (count: number, from: number): number =>
    Math.round((count * 1_000) / Math.max(1, Math.min(plan.window, plan.duration - from * 1_000)));
  return {
    criteria,
    distribution,
    resources,
    doubt:
      disturbanceOf(load.others.processors) ?? (isExcused ? load.reasons.join('; ') : undefined),
    timeline: {
      window_seconds: plan.window / 1_000,
      p99_limit_ms: p99Max,
      faults: [],
      windows: windows.map(({ from, ok, operations, reads_p99_ms, writes_p99_ms }) => ({
        from,
        reads_p99_ms,
        writes_p99_ms,
        ok_per_second: perSecond(ok, from),
        errors_per_second: perSecond(operations - ok, from),
      })),
    },
  };
}

function driftOf({ windows, resources }: Measurement, { workload }: RunPlan): readonly Criterion[] {
  const byNode = [...Map.groupBy(resources, ({ node }) => node).values()];
  const growth = (name: string, series: readonly (readonly number[])[], level: typeof median) => {
    const all = series.map((values) => growthOf(values, level));
    return atMost(
      `Growth of ${name} in the last third`,
      all.length === 0 ? null : Math.round(Math.max(...all)),
      25,
      '%',
    );
  };
  // Garbage collection and checkpoints make a sawtooth, so the peaks are compared.
  const ofNodes = (name: string, resource: SampledResource) =>
    growth(
      name,
      byNode.map((samples) => valuesOf(samples, resource)),
      (values) => Math.max(...values),
    );
  const isDataConstant = (workload.inserts ?? 0) === 0;
  return [
    growth('p99', [windows.flatMap((window) => p99Of(window) ?? [])], median),
    ofNodes('open files', 'descriptors'),
    ...(isDataConstant
      ? [ofNodes('memory', 'memory_bytes'), ofNodes('the log on disk', 'log_bytes')]
      : []),
  ];
}

/** Percent by which the last third exceeds the first two. NaN without enough values. */
function growthOf(values: readonly number[], level: typeof median): number {
  const cut = Math.floor((values.length * 2) / 3);
  return values.length < 3
    ? Number.NaN
    : (level(values.slice(cut)) / level(values.slice(0, cut)) - 1) * 100;
}

function median(values: readonly number[]): number {
  return values.toSorted((left, right) => left - right)[values.length >> 1] ?? Number.NaN;
}

function p99Of({ reads_p99_ms: reads, writes_p99_ms: writes }: WindowFigures): number | null {
  return reads === null && writes === null ? null : Math.max(reads ?? 0, writes ?? 0);
}

function valuesOf(
  samples: readonly ResourceSample[],
  resource: SampledResource,
): readonly number[] {
  return samples.flatMap((sample) => sample[resource] ?? []);
}
