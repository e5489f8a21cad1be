import { expect, test } from 'vitest';
import { healthyHistory, pendingHistory } from '../../../ops/monitoring/history.ts';

const rule = { name: 'EngramNodeDown', query: 'up == 0', duration: 7_200, alerts: [] };

test('only an alert whose condition is true has waited for its whole delay', () => {
  const alerts = [{ labels: { node: 'a"b' } }];
  expect(pendingHistory({ ...rule, alerts }, 10_000)).toEqual([
    'ALERTS_FOR_STATE{node="a\\"b"} 2800 10000',
  ]);
  expect(pendingHistory(rule, 10_000)).toEqual([]);
});

test('the past of a slow burn has no errors, and other rules get no past', () => {
  const query = 'last_over_time(slo:sli_error:ratio_6h{slo="error-rate"}[10m] offset 6h) >= 0';
  expect(healthyHistory({ ...rule, query }, 21_700)[0]).toBe(
    'slo:sli_error:ratio_6h{cluster="production",slo="error-rate"} 0 100',
  );
  expect(healthyHistory(rule, 21_700)).toEqual([]);
});
