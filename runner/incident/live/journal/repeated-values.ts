// Writes a long value of an undo to a journal only once. Each turn of a loop has the loop's whole list, so the journal
// would otherwise grow with the square of that.
import type { Entry } from '../../log/entries.ts';

/** A shorter value is written each time, so that a person can read the entry by itself. */
const longFrom = 100;

/** One object follows one file, from its first entry on. */
export class RepeatedValues {
  readonly #last = new Map<string, string | null>();

  /** Returns the entry as it is stored. `note` must follow once it has been written. */
  omit(entry: Entry): Entry {
    if (!('change' in entry) || entry.change === undefined) return entry;
    const all = Object.entries(entry.change.values);
    const same = all
      .filter(([name, value]) => (value?.length ?? 0) >= longFrom && this.#last.get(name) === value)
      .map(([name]) => name);
    if (same.length === 0) return entry;
    const values = Object.fromEntries(all.filter(([name]) => !same.includes(name)));
    return { ...entry, change: { ...entry.change, values, same } };
  }

  note(entry: Entry): void {
    const values = 'change' in entry ? entry.change?.values : undefined;
    for (const [name, value] of Object.entries(values ?? {})) this.#last.set(name, value);
  }

  /** Returns a stored entry with all its values. One whose earlier entry has been deleted is lost. */
  restore(entry: Entry): Entry {
    this.note(entry);
    if (!('change' in entry) || entry.change?.same === undefined) return entry;
    const { same, values, lost = [], ...change } = entry.change;
    const earlier = Object.fromEntries([...this.#last].filter(([name]) => same.includes(name)));
    const missing = [...lost, ...same.filter((name) => !this.#last.has(name))];
    const whole = { ...change, values: { ...values, ...earlier } };
    return { ...entry, change: { ...whole, ...(missing.length > 0 && { lost: missing }) } };
  }
}
