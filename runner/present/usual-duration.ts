// Computes the usual duration of a step from its earlier passes.
import type { JournalEntry } from './journal-entry.ts';

/** The median in milliseconds, so that outliers do not matter. Undefined if the step has never passed. */
export function usualDuration(passes: readonly number[]): number | undefined {
  const sorted = [...passes].sort((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)];
}

/** By step, the durations of its passes in all these journals, in milliseconds. */
export function passesIn(
  journals: readonly (readonly JournalEntry[])[],
): ReadonlyMap<string, readonly number[]> {
  const passes = new Map<string, number[]>();
  for (const entry of journals.flat()) {
    if (entry.kind !== 'finished' || entry.outcome !== 'pass') continue;
    if (entry.page !== undefined || entry.byHand) continue;
    const known = passes.get(entry.step);
    if (known === undefined) passes.set(entry.step, [entry.durationMs]);
    else known.push(entry.durationMs);
  }
  return passes;
}
