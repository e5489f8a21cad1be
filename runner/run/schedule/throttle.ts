// `--jobs auto`: starts another runbook only while the host can handle the running ones.
import type { ProcessorLook } from './host-pressure.ts';

/** Measures over this period, because starting a target causes short peaks. */
const windowMs = 2_000;

/**
 * Runbooks mostly wait, so several per processor are fine while the host keeps up. A starved target fails its health
 * checks, so each further runbook waits until the load of the last one has been measured.
 *
 * `stalled` is the highest share of time in which tasks may wait for a processor, and `idle` the lowest idle share,
 * where the kernel does not report stalls. `apartMs` is the least time since the last start.
 */
const stages = [
  { perProcessor: 1, stalled: 1, idle: 0, apartMs: 500 },
  { perProcessor: 5, stalled: 0.5, idle: 0.2, apartMs: windowMs },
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
      if (stage === undefined || now.atMs - begunAt < stage.apartMs) return false;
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
