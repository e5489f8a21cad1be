import { expect, test } from 'vitest';
import { RunProgress } from '../../../runner/run/schedule/progress.ts';

test('says how many runbooks are done, and how long the rest takes at this pace', () => {
  let now = 0;
  const progress = new RunProgress([30_000, 10_000, 20_000, 40_000], () => now);
  expect(progress.now()).toEqual({ kind: 'run-progressed', runbooks: 4, finished: 0 });
  progress.begin(0);
  progress.begin(1);
  now = 20_000;
  progress.finish(1);
  // 20 s of the first and all of the second: 30 of 100 s in 20 s.
  expect(progress.now()).toMatchObject({ finished: 1, remainingMs: (20_000 * 70) / 30 });
});

test('a runbook that takes longer than expected is not over because of that', () => {
  let now = 0;
  const progress = new RunProgress([10_000], () => now);
  progress.begin(0);
  now = 60_000;
  expect(progress.now().remainingMs).toBeGreaterThan(0);
});
