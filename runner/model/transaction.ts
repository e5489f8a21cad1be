// The rule by which the runner ends the transaction that it has put around an SQL change.
import type { Step } from './runbook.ts';

/**
 * Returns whether the step's `COMMIT` waits for its verdict. A step in the background is judged while it runs, and one
 * that is repeated may not be a change.
 */
export function isJudgedBeforeCommit({ sql, risk, background, eventually, stays }: Step): boolean {
  const runsOnce = background === undefined && eventually === undefined && stays === undefined;
  return sql?.isOneTransaction === true && risk !== 'read-only' && runsOnce;
}

interface Answer {
  /** The index of the row that is followed. */
  readonly row?: number | undefined;
  readonly refusal?: string | undefined;
}

/** Returns whether a step that has passed is committed. It is not if it has declined to act, or its row says *Stop* or *Undo*. */
export function mayCommit({ decision }: Step, { row, refusal }: Answer): boolean {
  const taken = decision?.rows[row ?? -1];
  return refusal === undefined && taken?.action !== 'stop' && taken?.undoes !== true;
}

/** Returns whether nothing is left of the step after its transaction was rolled back. */
export function isErasedByRollback({ sql }: Step): boolean {
  return sql?.outsideEffect === undefined;
}
