// Replaces the values in a state, because a journal does not have all of them.
import type { Bindings, CallFrame, WalkState } from './state.ts';

/** Returns the value to keep in place of a variable's. */
export type ValueMap = (name: string, value: string) => string | null;

export function mapBindings(bindings: Bindings, map: ValueMap): Bindings {
  return Object.fromEntries(
    Object.entries(bindings).map(([name, value]) => [
      name,
      value === null ? null : map(name, value),
    ]),
  );
}

/** Maps the values that the walk may still give to variables, except those in `changes`. */
export function mapState(state: WalkState, map: ValueMap): WalkState {
  const mapFrame = (frame: CallFrame): CallFrame => ({
    ...frame,
    shadowed: mapBindings(frame.shadowed, map),
    findings: frame.findings.map((each) => ({
      ...each,
      captured: mapBindings(each.captured, map),
    })),
    loops: frame.loops.map((loop) => ({ ...loop, shadowed: mapBindings(loop.shadowed, map) })),
  });
  const { stack, labels, answers, pageUses, undo, suspended } = state;
  return {
    ...state,
    stack: stack.map(mapFrame),
    labels: mapBindings(labels, map),
    answers: answers?.map((answer) => ({
      ...answer,
      captured: mapBindings(answer.captured, map),
      replaced: mapBindings(answer.replaced, map),
    })),
    pageUses: pageUses.map((use) => ({ ...use, values: mapBindings(use.values, map) })),
    undo: undo && { ...undo, shadowed: mapBindings(undo.shadowed, map) },
    suspended: suspended && {
      frames: suspended.frames.map(mapFrame),
      values: mapBindings(suspended.values, map),
    },
  };
}
