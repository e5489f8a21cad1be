// After an interruption, the finding that led to a procedure may no longer be true. Its step runs again first.
import { classOf, isChange } from '../../model/step-class.ts';
import { popCall } from './calls.ts';
import type { Draft } from './draft.ts';
import type { Program } from './program.ts';
import { endScope } from './scopes.ts';
import { copyFrames, listScopes, type WalkState } from './state.ts';

/** Returns the index of the outermost frame whose finding can be checked again, or -1 if there is none. */
export function findRecheckable(program: Program, { stack, changedAt, undo }: WalkState): number {
  return stack.findIndex(({ kind, since }, index) => {
    const caller = stack[index - 1];
    const step = caller && program.findStep(caller);
    if (step === undefined || undo !== undefined || isChange(step)) return false;
    // Only the step above a remedy is written to be run after changes.
    return kind === 'remedy' || (changedAt < since && classOf(step) === 'read-only');
  });
}

/** Puts the running procedures aside, so that the walk stands at the step that led to them. */
export function suspend(draft: Draft): void {
  const { state } = draft;
  const depth = findRecheckable(draft.program, state);
  if (depth < 0) return;
  const frames = copyFrames(state.stack.slice(depth));
  const names = listScopes(frames).flatMap(({ shadowed }) => Object.keys(shadowed));
  state.suspended = { frames, values: draft.readAll(names) };
  while (state.stack.length > depth) {
    for (const loop of draft.frame.loops.toReversed()) endScope(draft, loop);
    popCall(draft);
  }
}

/** Continues the procedures that were put aside, with the values that they had. */
export function reenter(
  draft: Draft,
  { frames, values }: NonNullable<WalkState['suspended']>,
): void {
  draft.restore({ ...draft.frame.findings.at(-1)?.captured, ...values });
  draft.state.stack.push(...copyFrames(frames));
}
