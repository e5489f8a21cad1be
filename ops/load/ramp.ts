// Finds the knee: the highest rate at which the cluster keeps up. Doubles the rate until it does not, then bisects.
import type { Measurement } from './measure.ts';
import { peakOf, type SampledResource } from './resources.ts';
import { disturbanceOf } from './summary.ts';

export type RampStep = {
  readonly rate: number;
  readonly achieved_rate: number;
  readonly p99_ms: number;
  readonly kept_up: boolean;
  /** What was at its limit, if the cluster did not keep up. */
  readonly saturated: readonly string[];
  /** Why the step says nothing about the cluster; null if it does. */
  readonly disturbance: string | null;
};

export type Ramp = {
  /** `not-reached`: the cluster kept up with the highest rate. `below-start`: not even with the lowest. */
  readonly verdict: 'found' | 'not-reached' | 'below-start' | 'inconclusive';
  /** The highest rate at which it kept up. */
  readonly knee: number | null;
  readonly conclusion: string;
  /** By rate. */
  readonly steps: readonly RampStep[];
};

export type RampLimits = { readonly from: number; readonly to: number; readonly p99Ms: number };

/** The knee is then known to within an eighth. */
const bisections = 3;

/** The largest number of loads that a ramp runs. */
export function stepsAtMost({ from, to }: RampLimits): number {
  return Math.ceil(Math.log2(to / from)) + 1 + bisections;
}

export async function ramp(
  limits: RampLimits,
  measureAt: (rate: number) => Promise<Measurement>,
): Promise<Ramp> {
  const steps: RampStep[] = [];
  let good: RampStep | undefined;
  let bad: RampStep | undefined;
  for (let rate = limits.from, left = bisections; ;) {
    const step = judgeStep(await measureAt(rate), limits.p99Ms);
    steps.push(step);
    if (step.kept_up) good = step;
    else bad = step;
    if (good === undefined || good.rate >= limits.to || left === 0) break;
    if (bad !== undefined) left -= 1;
    rate =
      bad === undefined ? Math.min(rate * 2, limits.to) : Math.round((good.rate + bad.rate) / 2);
  }
  steps.sort((left, right) => left.rate - right.rate);
  return { ...conclude(good, bad), knee: good?.rate ?? null, steps };
}

function conclude(
  good: RampStep | undefined,
  bad: RampStep | undefined,
): Pick<Ramp, 'verdict' | 'conclusion'> {
  const disturbance = (bad ?? good)?.disturbance ?? null;
  if (disturbance !== null)
    return {
      verdict: 'inconclusive',
      conclusion: `Inconclusive at ${(bad ?? good)?.rate}/s: ${disturbance}`,
    };
  if (bad === undefined)
    return {
      verdict: 'not-reached',
      conclusion: `The cluster kept up with ${good?.rate}/s, the highest rate that was tried`,
    };
  const cause =
    bad.saturated.length === 0
      ? 'No measured resource was saturated: look at the network and the latency of the disks'
      : `Saturated at ${bad.rate}/s: ${bad.saturated.join('; ')}`;
  return good === undefined
    ? {
        verdict: 'below-start',
        conclusion: `The cluster did not keep up with ${bad.rate}/s. ${cause}`,
      }
    : { verdict: 'found', conclusion: `The knee is at ${good.rate}/s. ${cause}` };
}

function judgeStep(load: Measurement, p99Ms: number): RampStep {
  const { rate, achieved_rate, latency_ms, ok, operations } = load;
  // Latency counts from the due time, so a backlog shows in it.
  const keptUp = ok >= operations * 0.999 && latency_ms.p99 <= p99Ms;
  const isGeneratorBusy = !keptUp && load.generator.processors / load.generators >= 0.9;
  return {
    rate,
    achieved_rate,
    p99_ms: latency_ms.p99,
    kept_up: keptUp,
    saturated: keptUp ? [] : saturatedIn(load),
    disturbance: isGeneratorBusy
      ? 'the generator was saturated; add generators with --agents'
      : (disturbanceOf(load.others.processors) ?? null),
  };
}

/** How a conclusion names a host without processor time to spare. */
export const hostProcessors = 'the CPUs of the host of';

const ceilings: readonly (readonly [SampledResource, number, string, string])[] = [
  ['host_cpu_pct', 85, hostProcessors, ' %'],
  ['processors', 0.9, 'the main thread of', ' CPUs'],
  ['host_io_wait_pct', 30, 'the disk of', ' % I/O wait'],
  ['host_memory_pct', 90, 'the memory of', ' %'],
];

function saturatedIn({
  resources,
  latency_ms,
  service_ms,
  linger_ms,
}: Measurement): readonly string[] {
  const found = ceilings.flatMap(([resource, ceiling, name, unit]) => {
    const peak = peakOf(resources, resource);
    return peak === undefined || peak.value < ceiling
      ? []
      : [`${name} ${peak.node} (${peak.value}${unit})`];
  });
  const isQueued = latency_ms.p99 - linger_ms > 3 * service_ms.p99;
  return found.length === 0 && isQueued
    ? ['the connections of the generator (see --connections)']
    : found;
}
