// The parts of a journal in which changes were undone.
import type { JournalEntry } from './journal-entry.ts';
import { nameOf } from './step-place.ts';

/** The steps whose change has been undone, and not made again. */
export function listUndoneSteps(entries: readonly JournalEntry[]): readonly string[] {
  const steps = new Map<number, string>();
  const undone = new Set<string>();
  for (const entry of entries) {
    if (entry.kind !== 'decided' && entry.kind !== 'finished') continue;
    const name = nameOf(entry);
    if (entry.change !== undefined) {
      steps.set(entry.change.at, name);
      undone.delete(name);
    }
    const step = steps.get(entry.undoes ?? -1);
    if (step !== undefined && entry.kind === 'finished' && entry.outcome === 'pass')
      undone.add(step);
  }
  return [...undone];
}

/** `undoing`: the entries that `--undo` has written. */
export function splitUndoRuns(
  entries: readonly JournalEntry[],
): Record<'forward' | 'undoing', readonly JournalEntry[]> {
  const parts: Record<'forward' | 'undoing', JournalEntry[]> = { forward: [], undoing: [] };
  let part = parts.forward;
  for (const entry of entries) {
    if (entry.kind === 'resumed') part = entry.undo ? parts.undoing : parts.forward;
    part.push(entry);
  }
  return parts;
}
