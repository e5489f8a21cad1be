// The result of a load, and whether its measurements are valid.
import { table } from '../cli/output.ts';
import type { CommonTime } from './common-time.ts';
import type { LoopResult } from './measured-load.ts';
import type { ProcessorUse } from './processor-time.ts';
import type { Latencies } from './tally.ts';

/**
 * `met`: the cluster kept up and answered everything. `missed`: it did not. `inconclusive`: other processes used the
 * processors, or the generator itself was late, so the measurements say nothing about the cluster.
 */
export type LoadVerdict = 'met' | 'missed' | 'inconclusive';

export type RunSummary = ReturnType<typeof summarise>;

/** Number of processors used by other processes above which a run is inconclusive. */
const othersMax = 0.1;
/** Longest acceptable delay of the generator. */
const lagMaxMs = 50;
/** Minimum share of the rate that must be acknowledged. */
const achievedMin = 0.99;

export function summarise(
  plan: { readonly rate: number; readonly batchMax: number; readonly linger: number },
  {
    tally,
    due,
    unfinished,
    measuredMs,
    lagMs,
    together,
  }: LoopResult & { readonly together?: CommonTime | undefined },
  use: ProcessorUse,
) {
  const { ok, fail, unknown } = tally.counts;
  const seconds = (together?.ms ?? measuredMs) / 1_000;
  const achieved = Math.round(together?.rate ?? ok / seconds);
  const perOperation = (processors: number): number =>
    ok === 0 ? 0 : Math.round((processors * use.seconds * 1e8) / ok) / 100;
  const { verdict, reasons } = judge({
    achieved,
    lagMs,
    together,
    others: use.others,
    plan,
    unfinished,
    failed: fail + unknown,
  });
  return {
    verdict,
    reasons,
    rate: plan.rate,
    achieved_rate: achieved,
    seconds: Math.round(seconds * 100) / 100,
    operations: due,
    ok,
    fail,
    unknown,
    unfinished,
    ...tally.figures(),
    batch_max: plan.batchMax,
    linger_ms: plan.linger,
    generator: {
      longest_lag_ms: Math.round(lagMs * 10) / 10,
      processors: use.generator,
      us_per_operation: perOperation(use.generator),
    },
    nodes: {
      processors: use.nodes,
      us_per_operation: perOperation(use.nodes),
      by_node: use.by_node,
    },
    others: { processors: use.others },
  };
}

/** Why a run says nothing about the cluster, given the processors that other programs used on a generator's host. */
export function disturbanceOf(others: number | null): string | undefined {
  if (others === null) return 'the CPU time of other programs cannot be measured on this system';
  return others > othersMax ? `other programs used ${others.toFixed(2)} CPUs` : undefined;
}

function judge(run: {
  readonly achieved: number;
  readonly lagMs: number;
  readonly together: CommonTime | undefined;
  readonly others: number | null;
  readonly plan: { readonly rate: number };
  readonly unfinished: number;
  readonly failed: number;
}): { readonly verdict: LoadVerdict; readonly reasons: readonly string[] } {
  const { achieved, lagMs, together, others, plan, unfinished, failed } = run;
  const noise = [disturbanceOf(others)].filter((reason) => reason !== undefined);
  if (together !== undefined) noise.push(apartText(together));
  if (lagMs > lagMaxMs) noise.push(`the generator was up to ${Math.round(lagMs)} ms late`);
  const missed: string[] = [];
  if (achieved < plan.rate * achievedMin) missed.push(`${achieved} of ${plan.rate} per second`);
  if (failed > 0) missed.push(`${failed} failed or are unknown`);
  if (unfinished > 0) missed.push(`${unfinished} were not answered`);
  if (noise.length > 0) return { verdict: 'inconclusive', reasons: [...noise, ...missed] };
  return { verdict: missed.length > 0 ? 'missed' : 'met', reasons: missed };
}

function apartText({ ms, longestMs }: CommonTime): string {
  if (ms === 0) return 'the generators never ran at the same time';
  const seconds = (time: number): string => (time / 1_000).toFixed(1);
  return `the generators ran together for only ${seconds(ms)} of ${seconds(longestMs)} s`;
}

export function summaryText(summary: RunSummary): string {
  const { generator, nodes, others, operations_per_request: batch } = summary;
  const latencyRow = (name: string, { p50, p90, p99, p999, max }: Latencies) => [
    name,
    ...[p50, p90, p99, p999, max].map((ms) => ms.toFixed(1)),
  ];
  const rows = [
    latencyRow('since due', summary.latency_ms),
    latencyRow('  reads', summary.reads_ms),
    latencyRow('  writes', summary.writes_ms),
    latencyRow('since sent', summary.service_ms),
  ];
  const use = [
    ['nodes', nodes.processors.toFixed(2), nodes.us_per_operation.toFixed(2)],
    ['generator', generator.processors.toFixed(2), generator.us_per_operation.toFixed(2)],
    ['others', others.processors?.toFixed(2), undefined],
  ];
  const reasons = summary.reasons.length === 0 ? '' : `: ${summary.reasons.join('; ')}`;
  return [
    table(
      ['RATE', 'ACHIEVED', 'OK', 'FAIL', 'UNKNOWN', 'UNFINISHED', 'SECONDS'],
      [
        [
          summary.rate,
          summary.achieved_rate,
          summary.ok,
          summary.fail,
          summary.unknown,
          summary.unfinished,
          summary.seconds.toFixed(1),
        ],
      ],
    ),
    table(['MILLISECONDS', 'P50', 'P90', 'P99', 'P99.9', 'MAX'], rows),
    table(['CPUS', 'IN USE', 'US/OPERATION'], use),
    `Operations in a request: ${batch.mean.toFixed(1)} on average, at most ${batch.max}`,
    `Generator at most ${generator.longest_lag_ms} ms late`,
    `${summary.verdict}${reasons}`,
  ].join('\n\n');
}
