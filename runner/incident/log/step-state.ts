// Says from the whole log what state a step is in.
import type { Step } from '../../model/runbook.ts';
import type { PlacedStep } from '../../plan/walk/position.ts';
import type { Values } from '../../plan/walk/state.ts';
import type { EntryOf } from './entries.ts';
import { type History, isDone, type LoggedVisit } from './visit.ts';

/** `open` says that the step's output is logged, and that neither the judge nor a person has accepted it. */
export type StepState = 'not-done' | 'skipped' | 'open' | 'failed' | 'passed' | 'undone';

export interface Standing {
  readonly state: StepState;
  /** The result that has brought this state about. */
  readonly visit?: LoggedVisit;
  /** The index of that result among all visits, or -1. */
  readonly at: number;
}

/**
 * Returns how the step stands in the turn that has these elements. A failure lasts until the step passes or is undone,
 * whatever else is pasted or skipped, and whichever values change.
 */
export function readStanding(
  { visits }: Pick<History, 'visits'>,
  { file, step }: PlacedStep,
  elements: Values,
): Standing {
  let standing: Standing = { state: 'not-done', at: -1 };
  for (const [at, visit] of visits.entries()) {
    if (visit.file !== file || !isInTurn(visit, elements)) continue;
    const state = readState(visit, step, standing.state);
    if (state !== undefined) standing = { state, visit, at };
  }
  return standing;
}

/** Returns whether the step has a result that still counts. */
export function hasResult({ state }: Standing): boolean {
  return state === 'passed' || state === 'failed' || state === 'open';
}

/** Returns the state after a visit, or undefined if the visit does not change it. */
function readState(visit: LoggedVisit, step: Step, before: StepState): StepState | undefined {
  const { entry } = visit;
  if (visit.step.id === step.undo?.id && isDone(visit)) return 'undone';
  if (visit.step.id !== step.id || entry.kind !== 'result') return undefined;
  switch (entry.outcome) {
    case 'pass':
      return 'passed';
    case 'fail':
      return 'failed';
    case 'unjudged':
      // A step that a runner could not judge was interrupted or could not start, so there is no output to accept.
      return before === 'failed' || entry.source === 'runner' ? 'failed' : 'open';
    case 'skip':
      return readStateAfterLeaving(entry, before);
  }
}

/** Leaving a step changes nothing about its result, unless the person has accepted that, as by choosing its row. */
function readStateAfterLeaving(
  { request, row, isUnsettled }: EntryOf<'result'>,
  before: StepState,
): StepState | undefined {
  if (request !== undefined) return request === 'reenter' ? 'passed' : undefined;
  const isDisputed = before === 'failed' || before === 'open';
  if (row !== undefined || (isDisputed && !isUnsettled)) return 'passed';
  return isDisputed || before === 'passed' ? undefined : 'skipped';
}

function isInTurn({ before }: LoggedVisit, elements: Values): boolean {
  const own = before.position?.elements ?? {};
  return Object.entries(elements).every(([name, value]) => own[name] === value);
}
