import { describe, expect, test } from 'vitest';
import type { ProcessorLook } from '../../../runner/run/schedule/host-pressure.ts';
import { createThrottle } from '../../../runner/run/schedule/throttle.ts';

/** How many runbooks run after a minute on two processors, of which none ends. */
function begunOn(host: { readonly stalled?: number; readonly idle: number }): number {
  let atMs = 0;
  const look = (): ProcessorLook => ({
    atMs,
    idleMs: atMs * 2 * host.idle,
    ...(host.stalled !== undefined && { stalledMs: atMs * host.stalled }),
  });
  const throttle = createThrottle(2, look);
  let running = 1;
  for (; atMs < 60_000; atMs += 200) if (throttle.mayBegin(running)) running += 1;
  return running;
}

describe('the throttle', () => {
  test('begins one for each processor however busy the host is', () => {
    expect(begunOn({ stalled: 1, idle: 0 })).toBe(2);
  });

  test('begins no more while something waits for a processor most of the time', () => {
    expect(begunOn({ stalled: 0.8, idle: 0 })).toBe(2);
  });

  test('begins no more before the load of the first ones shows', () => {
    let atMs = 0;
    const look = () => ({ atMs, idleMs: 0, stalledMs: Math.max(0, atMs - 1_200) });
    const throttle = createThrottle(2, look);
    let running = 0;
    for (; atMs < 60_000; atMs += 200) if (throttle.mayBegin(running)) running += 1;
    expect(running).toBe(2);
  });

  test('begins five for each, and no more, on a host that keeps up', () => {
    expect(begunOn({ stalled: 0.1, idle: 0.9 })).toBe(10);
  });

  test('goes by idle processors where nobody counts what waits', () => {
    expect([0, 0.1, 0.5].map((idle) => begunOn({ idle }))).toEqual([2, 2, 10]);
  });

  test('leaves time between two beginnings', () => {
    const throttle = createThrottle(8, () => ({ atMs: 1_000, idleMs: 0, stalledMs: 0 }));
    expect([throttle.mayBegin(1), throttle.mayBegin(2)]).toEqual([true, false]);
  });
});
