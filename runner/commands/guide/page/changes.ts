// The changes that a journal records, and the parts of it in which they were undone.
import type { Change } from '../../../model/change.ts';
import type { JournalEntry } from './journal-entry.ts';

/** Those that were begun and are not undone, oldest first. `file`: the page of the journal. */
export function listOpenChanges(entries: readonly JournalEntry[], file: string): readonly Change[] {
  const open = new Map<number, Change>();
  for (const entry of entries) {
    if (entry.kind !== 'decided' && entry.kind !== 'finished') continue;
    const { change, undoes, page = file, step, each = {} } = entry;
    if (change !== undefined) open.set(change.at, { ...change, file: page, step, elements: each });
    if (undoes !== undefined && entry.kind === 'finished' && entry.outcome === 'pass')
      open.delete(undoes);
  }
  return [...open.values()];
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
