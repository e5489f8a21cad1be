// `traffic`: what each node serves right now, how fast, and for whom. Read-only.
import { setTimeout as pause } from 'node:timers/promises';
import { compareNodes } from '../../checks/comparison/compare.ts';
import { type Look, takeLook } from '../../checks/condition/look.ts';
import { findLastingRates } from '../../checks/condition/rates.ts';
import { judgeLooks, type Question } from '../../checks/condition/verdict.ts';
import { lookIntervalMs } from '../../checks/condition/watch.ts';
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import type { Target } from '../../client/targets.ts';
import { connect } from '../../connect/connect.ts';
import { judgeTraffic, type Traffic, trafficOf } from './judge.ts';
import { describeTraffic } from './text.ts';

const question: Question = {
  kinds: ['refusals', 'reads', 'writes'],
  isExcused: () => false,
  proof: 'normal',
};
const usualMs = 5_000;
const looksMax = 30;

export async function traffic(
  options: ConnectOptions & { readonly for?: string },
): Promise<number> {
  const periodMs = options.for === undefined ? undefined : parseDuration(options.for, '--for');
  const connection = await connect(options);
  const targets = await connection.targets();
  const looks = await watchTraffic(targets, periodMs);
  const { nodes, silent } = measureTraffic(looks);
  if (nodes.length === 0)
    throw new Failure('could-not', 'No node has answered', { hint: 'run `engram-ops doctor`' });
  const wrong = findLastingRates(looks).map(({ kind }) => kind);
  const signs = {
    isLate: wrong.includes('reads') || wrong.includes('writes'),
    isLimited: wrong.includes('refusals'),
  };
  const isTroubled = wrong.length > 0 || judgeTraffic(nodes, signs) !== null;
  const compared = await compareNodes(looks, connection, isTroubled ? targets : []);
  const comparison = isTroubled ? compared : { ...compared, outliers: [] };
  const verdict = judgeTraffic(nodes, { ...signs, outlier: comparison.outliers[0] });
  const report = { verdict, nodes, not_measured: silent, comparison };
  if (options.json) printJson(report);
  else print(describeTraffic(report));
  return verdict === null ? 0 : 1;
}

/** Without a period, it watches longer while in doubt. */
async function watchTraffic(
  targets: readonly Target[],
  periodMs: number | undefined,
): Promise<readonly Look[]> {
  const first = await takeLook(targets, () => []);
  const looks = [first];
  const leastMs = periodMs ?? usualMs;
  while (first.readings.length > 0) {
    await pause(Math.min(leastMs, Math.max(lookIntervalMs, leastMs / looksMax)));
    const look = await takeLook(targets, () => []);
    looks.push(look);
    if (1_000 * (look.at - first.at) >= leastMs && (periodMs || judgeLooks(looks, question))) break;
  }
  return looks;
}

function measureTraffic(looks: readonly Look[]): {
  nodes: readonly Traffic[];
  silent: readonly string[];
} {
  const { readings = [], silent = [] } = looks.at(-1) ?? {};
  const nodes = readings.flatMap(({ node, metrics, between }) => {
    const before = looks[0]?.readings.find((one) => one.node === node);
    return (
      (before && trafficOf(node, [before.metrics, metrics], between[1] - before.between[1])) ?? []
    );
  });
  const all = [...readings, ...silent].map(({ node }) => node);
  return { nodes, silent: all.filter((id) => !nodes.some(({ node }) => node === id)) };
}
