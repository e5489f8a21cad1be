// Undoes changes, newest first, each with the values that it had.
import type { Change } from '../../model/change.ts';
import { findRow, findTransition, followFinding, stopAndPass } from './decisions.ts';
import type { Draft } from './draft.ts';
import { createFinding } from './finding.ts';
import type { UndoFrame, WalkState } from './state.ts';

/** Begins to undo the changes, in the order in which they are given. */
export function beginUndo(
  draft: Draft,
  cause: UndoFrame['cause'],
  changes: readonly Change[],
): void {
  draft.state.undo = { cause, queue: changes.map(({ at }) => at), shadowed: {}, hasRun: false };
  prepareUndo(draft, draft.state.undo);
}

/** Returns the change whose undo comes next, if an undo is under way. */
export function findUndone({ undo, changes }: WalkState): Change | undefined {
  return undo && changes.findLast(({ at }) => at === undo.queue[0]);
}

/** Goes on to the next change, after the undo of one was run or skipped. */
export function continueUndo(draft: Draft, undo: UndoFrame, hasPassed: boolean): void {
  const { state } = draft;
  if (hasPassed) state.changes = state.changes.filter(({ at }) => at !== undo.queue[0]);
  undo.hasRun ||= hasPassed;
  undo.queue = undo.queue.slice(1);
  draft.restore(undo.shadowed);
  prepareUndo(draft, undo);
}

/** Stops at the next change that has an undo, with that change's values in place. If there is none, the undo ends. */
function prepareUndo(draft: Draft, undo: UndoFrame): void {
  const { state, program } = draft;
  for (let change = findUndone(state); change; change = findUndone(state)) {
    const step = program.findChange(change);
    if (step?.undo !== undefined) {
      undo.shadowed = draft.readAll([...Object.keys(change.values), ...(change.lost ?? [])]);
      draft.restore(change.values);
      return;
    }
    // Earlier undos expect the state before this change. From a journal, the user was told and decides about each.
    if (step?.noUndo?.kind !== 'unneeded' && draft.frame.step !== null) break;
    undo.queue = undo.queue.slice(1);
  }
  endUndo(draft, undo);
}

/** Decides how the walk goes on once nothing more can be undone. */
function endUndo(draft: Draft, { cause, hasRun }: UndoFrame): void {
  const { state, frame, program } = draft;
  const blocker = findUndone(state);
  state.undo = undefined;
  // An undo from a journal comes after the last step, and nothing follows it.
  if (frame.step === null) {
    state.stack = [];
    return;
  }
  if (state.isStopped) {
    draft.goToNext();
    return;
  }
  // The walk stays at the failed step, which now runs again.
  if (cause === 'retry') return;

  const wasDeclined = cause === 'offer' && !hasRun;
  if (blocker !== undefined && !wasDeclined) {
    const why = program.findChange(blocker)?.noUndo?.reason ?? 'the page does not say how';
    stopAndPass(draft, 'escalation', `\`${blocker.step}\` cannot be undone: ${why}`);
    return;
  }
  const finding = frame.findings.at(-1);
  if (cause === 'request' || finding === undefined) {
    const reason = hasRun
      ? 'Changes were undone on request'
      : 'The undo was requested, and then not done';
    stopAndPass(draft, 'escalation', reason);
    return;
  }
  const wasAccepted = cause === 'offer' && hasRun;
  if (wasAccepted && findTransition(draft, findRow(draft.step, finding))?.kind === 'remedy')
    giveUpRemedy(draft, finding.action);
  else followFinding(draft, finding);
}

/** Follows the row `still the same`, because a remedy that was undone is not tried again. */
function giveUpRemedy(draft: Draft, title: string): void {
  const { frame, state, step } = draft;
  const row = step.decision?.rows.find(({ when }) => when.kind === 'same');
  if (row === undefined) {
    stopAndPass(draft, 'fail', `“${title}” did not help, and was undone`);
    return;
  }
  const finding = createFinding(draft, row, {}, state.clock - 1);
  frame.findings = [...frame.findings, finding];
  followFinding(draft, finding);
}
