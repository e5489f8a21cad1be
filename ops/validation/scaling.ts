// Compares the knees of a cluster before and after it has grown. Pure.
import { hostProcessors, type Ramp } from '../load/ramp.ts';
import { amount, atLeast, type Findings, Obstacle } from './check.ts';
import type { Result } from './report.ts';

type Baseline = {
  readonly knee: number;
  readonly nodes: number;
  readonly doubt: string | undefined;
};

/** Throws an `Obstacle` if the result of `headroom` allows no comparison with a cluster of `nodes`. */
export function baselineOf(
  headroom: Result | null | undefined,
  nodes: number,
  isTestCluster: boolean,
): Baseline {
  if (!headroom?.ramp || headroom.nodes.length >= nodes)
    throw new Obstacle('Needs the result of headroom, measured with fewer nodes');
  if (isTestCluster && headroom.criteria.some(({ observed }) => observed.includes(hostProcessors)))
    throw new Obstacle('The nodes of a test cluster share their CPUs, so one more adds none');
  const { knee, steps } = headroom.ramp;
  if (knee === null)
    throw new Obstacle('Needs the knee, which is below the rates of headroom: lower --rate');
  if (!steps.some(({ rate }) => rate > knee))
    throw new Obstacle('Needs the knee, which is above the rates of headroom: raise --ramp-to');
  return { knee, nodes: headroom.nodes.length, doubt: headroom.reason };
}

export function judgeScaling(before: Baseline, found: Ramp, nodes: number): Findings {
  const linear = (before.knee / before.nodes) * (nodes - before.nodes);
  const gain = Math.round((100 * ((found.knee ?? 0) - before.knee)) / linear);
  const name = `Gain from ${before.nodes} nodes (${amount(before.knee)}/s) to ${nodes} (${amount(found.knee)}/s)`;
  const isOpen = found.verdict === 'inconclusive' || found.verdict === 'not-reached';
  return {
    criteria: [atLeast(name, gain, 70, '% of linear')],
    ramp: found,
    doubt: isOpen ? found.conclusion : before.doubt,
  };
}
