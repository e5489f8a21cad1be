// A visit is an entry of the log that concerns a step: its command was copied, or its result was given.
import type { Step } from '../../model/runbook.ts';
import type { Values } from '../../plan/walk/state.ts';
import type { WalkCursor } from './cursor.ts';
import type { EntryOf } from './entries.ts';

export interface LoggedVisit {
  readonly entry: EntryOf<'copy' | 'result'>;
  readonly file: string;
  readonly step: Step;
  /** This is where the walk stood at this step. */
  readonly before: WalkCursor;
  /** These are the variables afterward, including what the step has captured. */
  readonly variables: Values;
  /** This is the index of the row that was followed. */
  readonly row?: number | undefined;
  /** The reader has chosen this step, although another one was next. */
  readonly isOutOfOrder: boolean;
}

/** Returns whether a visit is a result that has passed. */
export function isDone({ entry }: LoggedVisit): boolean {
  return entry.kind === 'result' && entry.outcome === 'pass';
}

/** Returns the paste of a visit. A click has none, but it may answer the paste before it, and so may a reused result. */
export function findOutput(visits: readonly LoggedVisit[], visit: LoggedVisit): string | undefined {
  const { entry, step } = visit;
  if (entry.kind !== 'result') return undefined;
  if (entry.source !== 'click' && entry.source !== 'reuse') return entry.output;
  const previous = visits
    .slice(0, visits.indexOf(visit))
    .findLast((each) => each.entry.kind === 'result');
  if (previous === undefined) return undefined;
  const isAnswer = entry.source === 'reuse' || (previous.step === step && !isDone(previous));
  return isAnswer ? findOutput(visits, previous) : undefined;
}
