// What a journal says about each step: how it ended last, and how often it was begun.
import type { Outcome } from '../model/verdict.ts';
import type { JournalEntry, StepPlace } from './journal-entry.ts';
import { isNear, nameOf } from './step-place.ts';

export interface Standing {
  readonly place: StepPlace;
  /** Of its last run; `unknown` if that has no end; `skip` if it never ran. */
  readonly outcome: Outcome | 'unknown';
  /** Why it did not pass. */
  readonly reason?: string;
  /** The reason that was given for skipping it, or for going on after it. */
  readonly excuse?: string;
  /** When each of its runs began. */
  readonly begunAt: readonly string[];
}

/** By `nameOf`. */
export function standingsOf(entries: readonly JournalEntry[]): ReadonlyMap<string, Standing> {
  const all = new Map<string, Standing>();
  for (const entry of entries) {
    if (entry.kind !== 'decided' && entry.kind !== 'finished') continue;
    const name = nameOf(entry);
    const before = all.get(name) ?? { place: entry, outcome: 'skip', begunAt: [] };
    const { place, begunAt } = before;
    const { reason } = entry;
    if (entry.kind === 'finished')
      all.set(name, { place, outcome: entry.outcome, begunAt, ...(reason && { reason }) });
    else if (entry.choice === 'run' || entry.choice === 'retry')
      all.set(name, { place, outcome: 'unknown', begunAt: [...begunAt, entry.at] });
    else if (entry.choice !== 'quit')
      all.set(name, { ...before, ...(reason && { excuse: reason }) });
  }
  return all;
}

/** By step, those of this page and round. Of a loop that has ended, the first round that did not hold counts. */
export function standingsNear(
  all: ReadonlyMap<string, Standing>,
  here: StepPlace,
): ReadonlyMap<string, Standing> {
  const near = new Map<string, Standing>();
  for (const standing of all.values()) {
    const { place } = standing;
    if (isNear(place, here) && (near.get(place.step)?.outcome ?? 'pass') === 'pass')
      near.set(place.step, standing);
  }
  return near;
}

const outcomes = {
  pass: 'passed',
  fail: 'failed',
  error: 'could not be judged',
  skip: 'was skipped',
  unknown: 'was started, but its result is unknown',
} as const;

/** Completes *The step …*. */
export function describeStanding({ outcome, reason, excuse }: Standing): string {
  const why = reason === undefined ? '' : `: ${reason}`;
  return `${outcomes[outcome]}${why}${excuse === undefined ? '' : ` (reason given: ${excuse})`}`;
}

/** One sentence; undefined if the step was never begun. `where`: such as *in this run*. */
export function describeRuns(standing: Standing | undefined, where: string): string | undefined {
  const at = standing?.begunAt.at(-1);
  if (standing === undefined || at === undefined) return undefined;
  const { length } = standing.begunAt;
  const when = `${length === 1 ? '' : `${length} times, last `}at ${at.replace(/\.\d+/, '')}`;
  const end =
    standing.outcome === 'unknown' ? 'its result is unknown' : `it ${outcomes[standing.outcome]}`;
  return `This step already ran ${where}, ${when}; ${end}.`;
}
