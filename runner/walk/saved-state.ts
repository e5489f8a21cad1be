// What saving and restoring a state needs: its values, which may be secret, and whether it still fits the pages.
import { findRow } from './decisions.ts';
import { isInside, splitList } from './loops.ts';
import type { Program } from './program.ts';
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

/** Maps all values of a state, except those in `changes`. `mapList` gets the elements of a loop as JSON. */
export function mapState(state: WalkState, map: ValueMap, mapList: ValueMap): WalkState {
  const mapFrame = (frame: CallFrame): CallFrame => ({
    ...frame,
    shadowed: mapBindings(frame.shadowed, map),
    findings: frame.findings.map((each) => ({
      ...each,
      captured: mapBindings(each.captured, map),
    })),
    loops: frame.loops.map((loop) => ({
      ...loop,
      shadowed: mapBindings(loop.shadowed, map),
      items:
        (loop.items.length > 0 &&
          splitList(mapList(loop.list, JSON.stringify(loop.items)) ?? '')) ||
        [],
    })),
  });
  const { stack, labels, pageUses, undo, suspended } = state;
  return {
    ...state,
    stack: stack.map(mapFrame),
    labels: mapBindings(labels, map),
    pageUses: pageUses.map((use) => ({ ...use, values: mapBindings(use.values, map) })),
    changes: [],
    undo: undo && { ...undo, shadowed: mapBindings(undo.shadowed, map) },
    suspended: suspended && {
      frames: suspended.frames.map(mapFrame),
      values: mapBindings(suspended.values, map),
    },
  };
}

/** False if an edit has removed a step, a loop or a row at which the state stands. */
export function fitsProgram(program: Program, { stack, suspended }: WalkState): boolean {
  return [...stack, ...(suspended?.frames ?? [])].every((frame) => {
    const step = program.findStep(frame);
    if (step === undefined) return false;
    const { loops, findings } = frame;
    const { places } = program.getBody(frame);
    return (
      isInside(step, loops) &&
      (step.each ?? []).every(({ only }, depth) => {
        const loop = loops[depth];
        return (
          loop !== undefined &&
          places.has(loop.first) &&
          (only !== undefined || loop.index < loop.items.length)
        );
      }) &&
      findings.slice(-1).every((finding) => findRow(step, finding) >= 0)
    );
  });
}
