import { describe, expect, test } from 'vitest';
import { defaultTiming, fastTiming } from '../../../cluster/swim/timing.ts';

describe('timings', () => {
  test('the default is the documented one: 500 ms for a probe, 5 s for an unconfirmed suspicion', () => {
    expect(defaultTiming).toMatchObject({
      probeTimeoutMs: 500,
      suspicionMaxMs: 5_000,
      indirectProbes: 3,
    });
  });

  test.each([defaultTiming, fastTiming])(
    'no timer of a preset is zero, and its suspicion has a range',
    (timing) => {
      const { intervalMs, probeTimeoutMs, gossipMs, reconnectMs, syncMs, joinRetryMs } = timing;
      expect(
        Math.min(intervalMs, probeTimeoutMs, gossipMs, reconnectMs, syncMs, joinRetryMs),
      ).toBeGreaterThan(0);
      expect(timing.suspicionMinMs).toBeLessThanOrEqual(timing.suspicionMaxMs);
    },
  );
});
