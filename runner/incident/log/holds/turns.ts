// Says in which turns of its loops a step has to be done before another one.
import type { Loop } from '../../../model/decision.ts';
import { allSteps } from '../../../model/outline.ts';
import type { Runbook, Step } from '../../../model/runbook.ts';
import { splitList } from '../../../plan/walk/loops.ts';
import type { LoopFrame, Values } from '../../../plan/walk/state.ts';
import type { WalkCursor } from '../cursor.ts';

/** Returns the loops of this page that are running at the cursor. A tab is no loop here. */
export function listRunningLoops(
  { state, program }: WalkCursor,
  file: string,
): readonly LoopFrame[] {
  return state.stack
    .filter((frame) => program.getBody(frame).file === file)
    .flatMap(({ loops }) => loops.filter(({ items }) => items.length > 0));
}

/** Returns the loops around the step that are over when the walk is at the cursor. */
export function listEndedLoops(cursor: WalkCursor, file: string, step: Step): readonly Loop[] {
  const running = listRunningLoops(cursor, file);
  return (step.each ?? []).filter(
    ({ scope, only }) => only === undefined && !running.some((loop) => loop.scope === scope),
  );
}

export function listLoopSteps(page: Runbook, { scope }: Loop): readonly Step[] {
  return allSteps(page).filter(({ each }) => each?.some((loop) => loop.scope === scope));
}

/** Returns the elements of the present turn, for those loops around the step that are still running. */
export function readPresentTurn(cursor: WalkCursor, file: string, { each = [] }: Step): Values {
  const shared = listRunningLoops(cursor, file).filter(({ scope }) =>
    each.some((loop) => loop.scope === scope),
  );
  return Object.fromEntries(
    shared.map(({ element, items, index }) => [element, items[index] ?? '']),
  );
}

/**
 * Returns the elements of each turn: the present one of a loop that is running, and all those of a loop that is over. If
 * the list of a loop is no longer known, its last turn stands for all.
 */
export function listTurns(cursor: WalkCursor, file: string, step: Step): readonly Values[] {
  let turns = [readPresentTurn(cursor, file, step)];
  for (const { element, list } of listEndedLoops(cursor, file, step)) {
    const items = splitList(cursor.variables[list] ?? '') ?? [];
    if (items.length > 0)
      turns = turns.flatMap((turn) => items.map((item) => ({ ...turn, [element]: item })));
  }
  return turns;
}

/** Returns whether a row can take the walk past the step in some turns of a loop that is over. */
export function maySkipTurns(cursor: WalkCursor, page: Runbook, step: Step): boolean {
  return listEndedLoops(cursor, page.file, step)
    .flatMap((loop) => listLoopSteps(page, loop))
    .flatMap(({ decision }) => decision?.rows ?? [])
    .some(({ action, link }) => action === 'continue' && link !== undefined);
}
