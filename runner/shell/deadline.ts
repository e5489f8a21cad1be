// A timer for any duration, based on the monotonic clock.

// Node's timers are limited to 32-bit milliseconds, and fire immediately for longer delays.
const longestTimerMs = 2 ** 31 - 1;

/** Calls `onPassed` after `ms`; never for `Infinity`. Returns a function that cancels the timer. */
export function startDeadline(ms: number, onPassed: () => void): () => void {
  const endsAt = performance.now() + ms;
  let timer: NodeJS.Timeout;
  const arm = (): void => {
    const leftMs = endsAt - performance.now();
    const isLast = leftMs <= longestTimerMs;
    timer = setTimeout(isLast ? onPassed : arm, Math.max(0, Math.min(leftMs, longestTimerMs)));
  };
  arm();
  return () => clearTimeout(timer);
}
