import type { Expectation } from './expectation.ts';
import type { SourceSpan } from './source.ts';

/** Precedence: `fail`, `error`, `skip`, `pass`. */
export type Outcome = 'pass' | 'fail' | 'error' | 'skip';

const rank: Readonly<Record<Outcome, number>> = { pass: 0, skip: 1, error: 2, fail: 3 };

/** The outcome of a group. An empty group is an `error`, because nothing was executed. */
export function worstOutcome(outcomes: readonly Outcome[]): Outcome {
  if (outcomes.length === 0) return 'error';
  return outcomes.reduce((worst, next) => (rank[next] > rank[worst] ? next : worst));
}

/** One line of a difference between expected and observed. */
export interface DiffLine {
  readonly kind: 'same' | 'missing' | 'unexpected' | 'note';
  readonly text: string;
}

/** An expectation that did not hold. */
export interface Mismatch {
  readonly expectation: Expectation['kind'] | 'decision';
  /** Position of the expectation on the page. */
  readonly span: SourceSpan;
  /** One complete sentence: *Unexpected X, expected Y*. */
  readonly message: string;
  readonly diff: readonly DiffLine[];
}

/** Result of judging one observation. */
export interface Verdict {
  readonly outcome: Outcome;
  /** The reason for the outcome, for display; absent if the step passed. */
  readonly reason?: string;
  readonly mismatches: readonly Mismatch[];
  /** What went wrong although the step passed, one sentence each. Absent: nothing. */
  readonly warnings?: readonly string[];
  /** Number of evaluated expectations. */
  readonly assertions: number;
  /** Shell variables captured from the output; only if the step passed. */
  readonly captured: Readonly<Record<string, string>>;
  /** Index of the row of its decision that matches; only if the step passed. */
  readonly row?: number;
  /** Why the command gave no answer, if a row that says `Stop` has matched all the same. */
  readonly noAnswer?: string | undefined;
  /** The message with which the command has declined to act. The step passes, and a person takes over. */
  readonly refusal?: string | undefined;
  /** The check has said that it could not look. The outcome is then `skip`, and its words are the reason. */
  readonly isUnchecked?: true;
  /** The step may have set a secret whose value could not be read, so its output must not be shown. */
  readonly isWithheld?: true;
}
