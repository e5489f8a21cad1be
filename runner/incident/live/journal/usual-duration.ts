// Computes the usual duration of a step from its earlier passes.
import type { Journal } from '../../log/journal.ts';
import { listStepEntries } from './step-entries.ts';

/** The median in milliseconds, so that outliers do not matter. Undefined if the step has never passed. */
export function usualDuration(passes: readonly number[]): number | undefined {
  const sorted = [...passes].sort((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)];
}

/** By step, the durations of its passes in all these journals, in milliseconds. */
export function passesIn(journals: readonly Journal[]): ReadonlyMap<string, readonly number[]> {
  const passes = new Map<string, number[]>();
  for (const entry of journals.flatMap(listStepEntries)) {
    if (entry.kind !== 'result' || entry.outcome !== 'pass' || entry.page !== undefined) continue;
    const { step, details } = entry;
    if (details === undefined || details.byHand) continue;
    const known = passes.get(step);
    if (known === undefined) passes.set(step, [details.durationMs]);
    else known.push(details.durationMs);
  }
  return passes;
}
