// Polls a condition of the operating system until a deadline.
import { setTimeout as pause } from 'node:timers/promises';

const firstPauseMs = 1;
const longestPauseMs = 25;

/** Resolves to true as soon as `holds` returns true, or to false after `limitMs`. */
export async function pollUntil(
  holds: () => boolean | Promise<boolean>,
  limitMs: number,
): Promise<boolean> {
  const endsAt = performance.now() + limitMs;
  for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(pauseMs * 2, longestPauseMs)) {
    if (await holds()) return true;
    const leftMs = endsAt - performance.now();
    if (leftMs <= 0) return false;
    await pause(Math.min(pauseMs, leftMs));
  }
}
