import { expect, test } from 'vitest';
import type { Reading } from '../../../ops/checks/condition/look.ts';
import { parseMetrics } from '../../../ops/checks/condition/metrics.ts';
import { type Symptom, serviceKinds } from '../../../ops/checks/condition/symptom.ts';
import { followsUpgrade } from '../../../ops/commands/doctor/upgrade-effects.ts';

function buildReading(node: string, version: string, upSeconds: number): Reading {
  const metrics = parseMetrics(`engram_build_info{version="${version}"} 1
process_start_time_seconds 0
engram_clock_timestamp_seconds ${upSeconds}`);
  const between = [upSeconds, upSeconds] as const;
  return { node, metrics, between, isWritable: true, misses: [], recent: null, missing: [] };
}

function listExcused(node: string, latest: Reading) {
  const looks = [{ at: 0, silent: [], readings: [buildReading('old', '0.2.0', 9_000), latest] }];
  return serviceKinds
    .filter((kind) => followsUpgrade({ kind, node, text: '' }, looks, '0.2.0'))
    .sort();
}

test('a node that an upgrade has just restarted may be slow and behind, but must serve', () => {
  const excused = listExcused('new', buildReading('new', '0.3.0', 5));
  expect(excused).toEqual(['copies', 'lag', 'reads', 'writes']);
});

test('an upgrade does not explain the copies of a node that it has not restarted', () => {
  expect(listExcused('old', buildReading('new', '0.3.0', 5))).toEqual(['reads', 'writes']);
});

test('neither a stalled upgrade nor a plain restart explains a symptom', () => {
  expect(listExcused('new', buildReading('new', '0.3.0', 600))).toEqual([]);
  expect(listExcused('new', buildReading('new', '0.2.0', 5))).toEqual([]);
});

test('a finalized upgrade explains the slow minute behind an alert, but nothing that goes on', () => {
  const isExcused = (symptom: Pick<Symptom, 'kind' | 'alert'>, recent: string[], upSeconds = 5) => {
    const looks = [{ at: 0, silent: [], readings: [buildReading('new', '0.3.0', upSeconds)] }];
    return followsUpgrade({ ...symptom, node: null, text: '' }, looks, '0.3.0', recent);
  };
  const slow = { kind: 'writes', alert: 'EngramLatencySLOBreach' } as const;
  const both = ['0.2.0', '0.3.0'];
  expect(isExcused(slow, both)).toBe(true);
  expect(isExcused(slow, both, 100)).toBe(false);
  expect(isExcused(slow, ['0.3.0'])).toBe(false);
  expect(isExcused({ kind: 'writes' }, both)).toBe(false);
  expect(isExcused({ kind: 'errors', alert: 'EngramErrorRateHigh' }, both)).toBe(false);
  expect(isExcused({ kind: 'restarted', alert: 'EngramNodeCrashLoop' }, both)).toBe(false);
});
