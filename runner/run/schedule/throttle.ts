// `--jobs auto`: starts another runbook only while the host can handle the running ones.
import type { ProcessorLook } from './host-pressure.ts';

/** Measures over this period, because starting a target causes short peaks. */
const windowMs = 2_000;
/** Minimum time between the starts of two runbooks, so that the load of the first becomes measurable. */
const apartMs = 500;

/**
 * Runbooks mostly wait, so several per processor are fine, unless the host is permanently busy. `stalled`: highest
 * share of time in which tasks may wait for a processor. `idle`: lowest idle share, where the kernel does not report
 * stalls.
 */
const stages = [
  { perProcessor: 1, stalled: 1, idle: 0 },
  { perProcessor: 2, stalled: 0.85, idle: 0.05 },
  { perProcessor: 5, stalled: 0.5, idle: 0.2 },
] as const;

export interface Throttle {
  /** Whether another runbook may start besides `running` others. Meant for polling; each `true` counts as a start. */
  readonly mayBegin: (running: number) => boolean;
}

export function createThrottle(processors: number, look: () => ProcessorLook): Throttle {
  const looks = [look()];
  let begunAt = Number.NEGATIVE_INFINITY;
  return {
    mayBegin(running) {
      const now = look();
      looks.push(now);
      while ((looks[1]?.atMs ?? now.atMs) <= now.atMs - windowMs) looks.shift();
      const stage = stages.find(({ perProcessor }) => running < perProcessor * processors);
      if (stage === undefined || now.atMs - begunAt < apartMs) return false;
      const { stalled, idle } = sharesOf(looks[0] ?? now, now, processors);
      const keepsUp = stalled === undefined ? idle >= stage.idle : stalled <= stage.stalled;
      if (keepsUp) begunAt = now.atMs;
      return keepsUp;
    },
  };
}

function sharesOf(
  before: ProcessorLook,
  now: ProcessorLook,
  processors: number,
): { readonly stalled?: number; readonly idle: number } {
  const passed = Math.max(now.atMs - before.atMs, 1);
  const idle = (now.idleMs - before.idleMs) / (passed * processors);
  if (before.stalledMs === undefined || now.stalledMs === undefined) return { idle };
  return { idle, stalled: Math.min((now.stalledMs - before.stalledMs) / passed, 1) };
}
