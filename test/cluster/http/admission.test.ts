// What a node admits, in front of a model of a server that does one thing after the other.
import { expect, test } from 'vitest';
import { Admission, type Leave, workOf } from '../../../cluster/http/admission.ts';
import type { Clock } from '../../../cluster/io/clock.ts';

const work = workOf('single', 100);
const seconds = 10;
const timeoutMs = 1_000;

type Server = {
  /** Requests a second that its processor manages. */
  readonly capacity: number;
  /** How long a request waits for disks and other nodes afterwards, milliseconds. */
  readonly waitMs?: (index: number) => number;
};

/** Requests a second, over the second half of a run at `rate`. */
function offer(rate: number, { capacity, waitMs = () => 5 }: Server) {
  let [now, idleMs, busyUntil, index] = [0, 0, 0, 0];
  const admission = new Admission({ monotonicMs: () => now } as Clock, () => idleMs);
  let open: { readonly from: number; readonly until: number; readonly leave: Leave }[] = [];
  const counts = { served: 0, late: 0, refused: 0 };
  for (; now < seconds * 1_000; now += 1) {
    if (now === seconds * 500) Object.assign(counts, { served: 0, late: 0, refused: 0 });
    for (; index < (now * rate) / 1_000; index += 1) {
      const leave = admission.enter(work);
      if (leave === null) counts.refused += 1;
      else {
        busyUntil = Math.max(busyUntil, now) + 1_000 / capacity;
        open.push({ from: now, until: busyUntil + waitMs(index), leave });
      }
    }
    idleMs += Math.min(1, Math.max(0, now + 1 - busyUntil));
    for (const { from, leave } of open.filter(({ until }) => until <= now)) {
      counts[now - from <= timeoutMs ? 'served' : 'late'] += 1;
      leave(true);
    }
    open = open.filter(({ until }) => until > now);
  }
  const perSecond = (count: number) => count / (seconds / 2);
  return {
    served: perSecond(counts.served),
    late: perSecond(counts.late),
    refused: perSecond(counts.refused),
  };
}

test.each([150, 1_000, 4_000])(
  'a node that manages %i a second serves as many of five times that, in time',
  (capacity) => {
    const { served, late } = offer(5 * capacity, { capacity });
    expect(served).toBeGreaterThan(0.95 * capacity);
    expect(late).toBe(0);
  },
);

test('a node that keeps up refuses nothing', () => {
  expect(offer(900, { capacity: 1_000 }).refused).toBe(0);
});

test('nor does one that only waits for a slow disk', () => {
  expect(offer(300, { capacity: 2_000, waitMs: () => 800 }).refused).toBe(0);
});

test('requests for a space without a primary do not keep the others out', () => {
  const waitMs = (index: number) => (index % 2 === 0 ? 5_000 : 5);
  expect(offer(600, { capacity: 2_000, waitMs }).refused).toBe(0);
});

test.each([
  ['batches of 50', workOf('batch', 7_000), 27],
  ['single stores', work, 64],
])(
  'a busy node that has served nothing still takes enough %s to write them together',
  (_, each, count) => {
    let now = 0;
    const admission = new Admission({ monotonicMs: () => now } as Clock, () => 0);
    const leave = admission.enter(each);
    now = 500;
    leave?.(false);
    const admitted = Array.from({ length: 100 }, () => admission.enter(each)).filter(Boolean);
    expect(admitted).toHaveLength(count);
  },
);
