import { expect, test } from 'vitest';
import { parseMetrics } from '../../../ops/checks/condition/metrics.ts';
import { judgeTraffic, type Traffic, trafficOf } from '../../../ops/commands/traffic/judge.ts';

const metrics = (count: number, seconds: number, startedAt = 1) =>
  parseMetrics(`process_start_time_seconds ${startedAt}
engram_operations_total{operation="store"} ${count}
engram_memory_operation_duration_seconds_count{operation="store"} ${count}
engram_memory_operation_duration_seconds_sum{operation="store"} ${seconds}
engram_memory_operation_duration_seconds_count{operation="query"} ${count}
engram_memory_operation_duration_seconds_sum{operation="query"} ${count * 60}
`);

test('figures are those of the period, whatever came before, and the time of queries does not count', () => {
  expect(trafficOf('db-a', [metrics(1_000, 900), metrics(1_010, 900.5)], 5)).toEqual({
    ...{ node: 'db-a', operations: 2, errors: 0, refused: 0, mean_ms: 50, sync_ms: null },
  });
});

test('a node that restarted in the period has no figures', () => {
  expect(trafficOf('db-a', [metrics(1_000, 900), metrics(3, 1, 2)], 5)).toBeUndefined();
});

const calm = { operations: 10, errors: 0, refused: 0, mean_ms: 5, sync_ms: 1 };

test.each<[string, Partial<Traffic>, Partial<Traffic>, string | undefined]>([
  ['nothing stands out', {}, {}, undefined],
  ['an idle cluster', { mean_ms: null, sync_ms: null }, { mean_ms: null }, undefined],
  ['slower, and within the objective', { mean_ms: 60 }, {}, undefined],
  ['one slow node', { mean_ms: 300 }, {}, 'slow-node db-b'],
  [
    'a slow disk makes all slow',
    { mean_ms: 200, sync_ms: 150 },
    { mean_ms: 200 },
    'slow-disk db-b',
  ],
  ['all are equally slow', { mean_ms: 210 }, { mean_ms: 200 }, 'all-slow null'],
  ['errors on one node', { errors: 2, mean_ms: 900 }, {}, 'failing db-b'],
  ['refusals explain the rest', { refused: 4, errors: 2 }, {}, 'overloaded null'],
])('%s', (_, one, other, wanted) => {
  const verdict = judgeTraffic([
    { node: 'db-a', ...calm, ...other },
    { node: 'db-b', ...calm, ...one },
  ]);
  expect(verdict === null ? undefined : `${verdict.code} ${verdict.node}`).toBe(wanted);
});
