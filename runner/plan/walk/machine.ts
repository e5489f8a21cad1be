// The walk through decisions, remedies, loops and linked pages, as a pure state machine. It executes nothing, and knows
// no shell: the caller runs the step at `findPosition`, and passes its result to `advanceWalk`.
import type { Change } from '../../model/change.ts';
import type { Omission } from '../../model/report.ts';
import { classOf, isChange } from '../../model/step-class.ts';
import { assignedNames } from '../../model/step-variables.ts';
import { noteAnswer } from './answers.ts';
import {
  addChange,
  canUndo,
  listLastTry,
  listLatestChanges,
  listVainChanges,
  needsFreshStart,
  withLostNames,
} from './changes.ts';
import { findTransition, followFinding, returnToCaller, stopAndPass } from './decisions.ts';
import { Draft, type Halt } from './draft.ts';
import { createFinding, isSameFinding } from './finding.ts';
import { describeFutility, settleRow } from './futility.ts';
import { endTurn, enterLoop, isInside } from './loops.ts';
import { listElements } from './position.ts';
import { listCaptures, type Program } from './program.ts';
import { claim, shadow } from './scopes.ts';
import { type Destination, seekStep, seekTurn } from './seek.ts';
import type { Bindings, RowFinding, Values, WalkState } from './state.ts';
import { reenter, suspend } from './suspend.ts';
import { beginUndo, continueUndo } from './undo.ts';

export interface StepResult {
  readonly kind: 'result';
  /** A step that was not begun has the outcome `skip`. */
  readonly outcome: 'pass' | 'fail' | 'skip';
  /**
   * What the person at the step asks for. Without a request, the walk goes on.
   * - `stop` ends the walk.
   * - `undo` takes back the latest changes, and ends the walk.
   * - `reenter` continues the suspended procedure, whichever row matches.
   * - `retry` takes back this try, and comes to the step again.
   */
  readonly request?: 'stop' | 'undo' | 'reenter' | 'retry' | undefined;
  /** Somebody is there to accept or skip the undo of a remedy that did not help. */
  readonly offersUndo?: boolean | undefined;
  /** The index of the row to follow. Without one, the next step follows. */
  readonly row?: number | undefined;
  readonly captured?: Values | undefined;
  /** The values that the step's captures had before it. Without them, a changed answer cannot bring them back. */
  readonly replaced?: Bindings | undefined;
  /** Why the command gave no answer, if a row that says `Stop` has matched all the same. */
  readonly noAnswer?: string | undefined;
  /** The message with which the command has declined to act. */
  readonly refusal?: string | undefined;
  /** Nothing is left of the step, because its transaction was rolled back. */
  readonly isRolledBack?: boolean | undefined;
  /** The values of `Position.undoNames` after the step. */
  readonly undoValues?: Bindings | undefined;
  /** Those of them that a failed step has left in doubt. */
  readonly lostNames?: readonly string[] | undefined;
  /** What speaks against its undo. */
  readonly caveat?: Change['caveat'] | undefined;
}

/**
 * Besides the result of a step, four events move a walk. `start` moves a new state to its first step. `recheck` goes back
 * to the step that led here, and returns after it. `seek` goes to a step that the reader has chosen, and
 * `turn` to the turn of the open loops that has these elements.
 */
export type WalkEvent =
  | StepResult
  | { readonly kind: 'start' | 'recheck' }
  | { readonly kind: 'seek'; readonly to: Destination }
  | { readonly kind: 'turn'; readonly elements: Values };

export type Advance =
  /** Nothing has happened: call again with these variables too. */
  | { readonly needs: readonly string[] }
  | {
      readonly state: WalkState;
      /** Variables to set or remove before the next step. */
      readonly bindings: Bindings;
      readonly omissions: readonly Omission[];
      readonly halt: Halt | undefined;
    };

/** Returns the state after an event. `variables` has the current values, with an array as JSON. */
export function advanceWalk(
  program: Program,
  before: WalkState,
  event: WalkEvent,
  variables: Bindings,
): Advance {
  const draft = new Draft(program, before, variables);
  switch (event.kind) {
    case 'start':
      break;
    case 'result':
      takeResult(draft, event);
      break;
    case 'recheck':
      suspend(draft);
      break;
    case 'seek':
      seekStep(draft, event.to);
      break;
    case 'turn':
      seekTurn(draft, event.elements);
      break;
    default:
      event satisfies never;
  }
  moveToStep(draft);
  const { state, bindings, omissions, halt, unknown } = draft;
  return unknown.size > 0 ? { needs: [...unknown] } : { state, bindings, omissions, halt };
}

/** Enters and leaves loops and procedures until the walk stands at a step that can run, or is over. */
function moveToStep(draft: Draft): void {
  const { state, program } = draft;
  while (state.stack.length > 0 && state.undo === undefined) {
    const { frame } = draft;
    const step = program.findStep(frame);
    const openLoop = frame.loops.at(-1);
    const nextLoop = step?.each?.[frame.loops.length];
    if (openLoop !== undefined && !isInside(step, frame.loops)) endTurn(draft, openLoop);
    else if (nextLoop !== undefined) enterLoop(draft, nextLoop);
    else if (step !== undefined) {
      shadow(draft, listCaptures(step), 'binding');
      shadow(draft, assignedNames(step), 'assignment');
      return;
    } else if (program.source.undoneSteps) beginUndo(draft, 'request', state.changes.toReversed());
    else returnToCaller(draft);
  }
}

/** Moves on from a step or an undo that has ended. */
function takeResult(draft: Draft, result: StepResult): void {
  const { state } = draft;
  const { undo } = state;
  state.isStopped ||= result.request === 'stop';
  if (undo === undefined) noteStep(draft, result);
  state.clock += 1;
  if (undo !== undefined) continueUndo(draft, undo, result.outcome === 'pass');
  else if (state.isStopped) draft.goToNext();
  else if (result.request === 'undo') beginUndo(draft, 'request', listLatestChanges(state));
  else if (result.request === 'retry') beginUndo(draft, 'retry', listLastTry(state));
  else if (result.refusal !== undefined) stopAndPass(draft, 'escalation', result.refusal);
  else decide(draft, result);
  state.suspended = undefined;
  state.isSought = undefined;
}

/** Notes which variables the current step has set, and keeps it for a later undo if it was a change. */
function noteStep(draft: Draft, result: StepResult): void {
  const { outcome, captured = {}, undoValues = {}, lostNames = [], caveat } = result;
  const { state, program, step, file } = draft;
  const elements = listElements(state);
  const set = [...step.captures, ...Object.keys(captured), ...assignedNames(step)];
  const handed = [...set, ...Object.keys(elements)].filter(
    (name) => program.handed.has(name) && !state.assigned.includes(name),
  );
  if (handed.length > 0) state.assigned = [...state.assigned, ...handed];
  claim(draft, set);
  if (result.replaced && !state.isStopped) noteAnswer(draft, captured, result.replaced);
  if (outcome === 'skip' || result.isRolledBack) return;
  if (classOf(step) !== 'read-only') state.changedAt = state.clock;
  if (!program.hasUndo || !isChange(step) || program.source.undoneSteps) return;
  const change = {
    at: state.clock,
    file,
    step: step.id,
    elements,
    values: undoValues,
    ...(caveat && { caveat }),
  };
  state.changes = addChange(program, state.changes, withLostNames(change, lostNames));
}

/** Follows the row that has matched. A step without one is followed by the next step. */
function decide(draft: Draft, result: StepResult): void {
  const { state, frame, step } = draft;
  const { captured = {}, request, noAnswer } = result;
  const index = settleRow(draft, step, result) ?? -1;
  const row = step.decision?.rows[index];
  const finding = row && createFinding(draft, row, captured, state.clock - 1);
  const before = frame.findings.at(-1);
  const isSame = finding !== undefined && isSameFinding(finding, before);
  // After an interruption, the suspended procedure goes on unless the step has found something new.
  if (state.suspended && (isSame || finding === undefined || request === 'reenter'))
    reenter(draft, state.suspended);
  else if (finding === undefined) draft.goToNext();
  else if (noAnswer !== undefined)
    stopAndPass(
      draft,
      'escalation',
      `${noAnswer}. The page’s row may not apply: ${finding.action}`,
    );
  else takeFinding(draft, index, finding, result.offersUndo);
}

/** Follows the row, after any undo that must come first. */
function takeFinding(draft: Draft, index: number, finding: RowFinding, offersUndo = false): void {
  const { state, frame, step, program } = draft;
  const row = step.decision?.rows[index];
  const before = frame.findings.at(-1);
  const isRepeat = isSameFinding(finding, before);
  // The row `still the same` is only followed once a remedy has had all its tries.
  const isSpent = row?.when.kind === 'same';
  const latest = isSpent ? listVainChanges(state) : listLatestChanges(state);
  const tried = latest.filter(({ at }) => before !== undefined && at > before.at);
  const { kind } = findTransition(draft, index) ?? {};
  frame.findings = [...frame.findings, finding];
  const isLastTry = step.decision?.isTriedOnce === true;
  // A person is offered the undo whenever the remedy seems to have failed. An unattended run gets it only after its last try.
  const isOffered = offersUndo
    ? isRepeat || kind === 'stop' || (isSpent && isLastTry)
    : isRepeat && isLastTry;
  const getsSecondTry =
    isRepeat && kind === 'remedy' && describeFutility(state, step, frame.findings) === undefined;
  if (row?.undoes) beginUndo(draft, 'row', latest);
  else if (isOffered && canUndo(program, tried)) beginUndo(draft, 'offer', tried);
  else if (getsSecondTry && needsFreshStart(program, tried)) beginUndo(draft, 'second-try', tried);
  else followFinding(draft, finding);
}
