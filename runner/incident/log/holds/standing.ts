// Reads from the whole log how one step stands: whether it has passed, has failed, or waits for an answer.
import type { Step } from '../../../model/runbook.ts';
import type { Values } from '../../../plan/walk/state.ts';
import type { EntryOf } from '../entries.ts';
import { isDone, type LoggedVisit } from '../visit.ts';

export interface Standing {
  /** `open`: its output is logged, and neither the judge nor the reader has accepted it. */
  readonly state: 'passed' | 'failed' | 'open';
  /** This is its last result. */
  readonly visit: LoggedVisit;
  /** This is the index of that result among all visits. */
  readonly at: number;
}

/**
 * Returns how the step stands in the turn that has these elements, or undefined if it is not done or was undone. A
 * failure lasts until the step passes, whatever else is pasted and whichever values change.
 */
export function findStanding(
  visits: readonly LoggedVisit[],
  file: string,
  step: Step,
  elements: Values,
): Standing | undefined {
  let standing: Standing | undefined;
  for (const [at, visit] of visits.entries()) {
    const { entry } = visit;
    if (entry.kind !== 'result' || visit.file !== file || !isInTurn(visit, elements)) continue;
    if (visit.step.id === step.undo?.id && isDone(visit)) standing = undefined;
    const state = visit.step.id === step.id ? readState(entry, standing?.state) : undefined;
    if (state !== undefined) standing = { state, visit, at };
  }
  return standing;
}

/** Returns the state after a result, or undefined if the result says nothing about its step. */
function readState(
  { outcome, request, row }: EntryOf<'result'>,
  before: Standing['state'] | undefined,
): Standing['state'] | undefined {
  if (outcome === 'pass') return 'passed';
  if (outcome === 'fail') return 'failed';
  if (outcome === 'unjudged') return before === 'failed' ? 'failed' : 'open';
  // In `guide`, a person goes on after a failure by giving a reason, which the journal keeps.
  const hasGoneOn = before === 'failed' || before === 'open' || row !== undefined;
  const isAccepted = request === 'reenter' || (request === undefined && hasGoneOn);
  return isAccepted ? 'passed' : undefined;
}

function isInTurn({ before }: LoggedVisit, elements: Values): boolean {
  const own = before.position?.elements ?? {};
  return Object.entries(elements).every(([name, value]) => own[name] === value);
}
