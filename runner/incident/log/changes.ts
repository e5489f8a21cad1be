// Corrects the walk's list of changes for what only a reader does: copy a change without giving its result, or undo one
// without being asked to.
import type { Change } from '../../model/change.ts';
import type { Step } from '../../model/runbook.ts';
import { haveSameElements, readUndoValues, type WalkCursor } from './cursor.ts';
import type { PageLibrary } from './library.ts';
import { isDone, isRolledBack, type LoggedVisit } from './visit.ts';

/**
 * Returns the cursor of a visit, with the changes that were copied or have failed since the last step that passed. They
 * may have taken effect, so a row that says *Undo* must offer their undos too.
 */
export function addCopiedChanges(
  { before, step }: LoggedVisit,
  earlier: readonly LoggedVisit[],
): WalkCursor {
  const lastVisits = new Map<Step, LoggedVisit>();
  for (const visit of earlier.slice(earlier.findLastIndex(isDone) + 1)) {
    if (visit.step !== step && visit.step.undo && haveSameElements(visit.before, before))
      lastVisits.set(visit.step, visit);
  }
  const { clock, changes } = before.state;
  const added = [...lastVisits.values()]
    .filter(({ entry }) => entry.kind === 'copy' || entry.outcome !== 'skip')
    .filter((visit) => !isListed(visit, changes) && !isRolledBack(earlier, visit))
    .map((visit, index) => ({
      at: clock + index,
      file: visit.file,
      step: visit.step.id,
      elements: visit.before.position?.elements ?? {},
      values: readUndoValues(visit.before),
    }));
  return {
    ...before,
    state: { ...before.state, clock: clock + added.length, changes: [...changes, ...added] },
  };
}

function isListed({ step, before }: LoggedVisit, changes: readonly Change[]): boolean {
  return changes.some((change) => change.step === step.id && change.at >= before.state.clock);
}

/**
 * Returns the cursor after an undo that the reader has chosen. Its change is the next step again, unless the walk has
 * left that procedure.
 */
export function forgetChange(
  library: PageLibrary,
  cursor: WalkCursor,
  undo: LoggedVisit,
): WalkCursor {
  const { state } = cursor;
  const { file } = undo;
  const id = library.findUndone(file, undo.step.id)?.id;
  const undone = state.changes.findLast((change) => change.file === file && change.step === id);
  const changes = state.changes.filter((change) => change !== undone);
  const goesBack = id !== undefined && hasPassed(cursor, file, id) && !state.undo;
  const next = goesBack ? undo.before : cursor;
  return { ...next, state: { ...next.state, changes, clock: state.clock } };
}

/** Returns whether the step stands above the next one, in the procedure that is running. */
function hasPassed({ state, program, position }: WalkCursor, file: string, id: string): boolean {
  const frame = state.stack.at(-1);
  if (position === undefined || frame === undefined) return false;
  const body = program.getBody(frame);
  const index = body.places.get(id);
  return body.file === file && index !== undefined && index < program.findIndex(frame);
}
