import { expect, test } from 'vitest';
import { findLongestOutage } from '../../../../runner/judge/audit/outage.ts';

/** Times are seconds. The system serves once a second in each of the periods. */
function find(periods: number[][], changes: [string | undefined, number, number][], now = 100) {
  const servedAt = periods.flatMap(([from = 0, to = 0]) =>
    Array.from({ length: to - from + 1 }, (_, second) => (from + second) * 1_000),
  );
  const interventions = changes.map(([step, from, to]) => ({
    ...(step && { step }),
    startedAt: from * 1_000,
    endedAt: to * 1_000,
  }));
  return findLongestOutage(servedAt, interventions, now * 1_000);
}

test('a pause that begins with a change is that step’s outage', () => {
  expect(
    find(
      [
        [0, 21],
        [60, 100],
      ],
      [
        ['drain', 5, 6],
        ['revert', 20, 22],
      ],
    ),
  ).toEqual({
    step: 'revert',
    durationMs: 39_000,
    isOngoing: false,
  });
});

test('an outage that has not ended lasts until now', () => {
  expect(find([[0, 24]], [['stop', 20, 21]])).toEqual({
    step: 'stop',
    durationMs: 76_000,
    isOngoing: true,
  });
});

test('the outage of the Cause is not the page’s, however long its repair takes', () => {
  expect(
    find(
      [
        [0, 10],
        [70, 100],
      ],
      [['restart', 20, 65]],
    ),
  ).toBeUndefined();
});

test('a repair that brings the service back only for a moment has caused no outage', () => {
  expect(
    find(
      [
        [0, 10],
        [25, 28],
      ],
      [['restart', 20, 26]],
    ),
  ).toBeUndefined();
});

test('a pause that begins long after the last change is not its effect', () => {
  expect(find([[0, 40]], [['edit', 20, 21]])).toBeUndefined();
});

test('the undo of a proof, or a stand-in, may bring an outage back', () => {
  expect(
    find(
      [[0, 23]],
      [
        ['repair', 20, 22],
        [undefined, 22, 24],
      ],
    ),
  ).toBeUndefined();
});
