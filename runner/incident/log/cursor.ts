// Drives the runner's state machine without a shell: the variables are part of the state.

import { readLabel } from '../../model/parameter.ts';
import type { Step } from '../../model/runbook.ts';
import type { Halt } from '../../plan/walk/draft.ts';
import { advanceWalk, type WalkEvent } from '../../plan/walk/machine.ts';
import { findPosition, type Position } from '../../plan/walk/position.ts';
import type { Program } from '../../plan/walk/program.ts';
import {
  type Bindings,
  copyFrames,
  createWalkState,
  listScopes,
  type Values,
  type WalkState,
} from '../../plan/walk/state.ts';
import type { Incident } from './entries.ts';
import type { PageLibrary } from './library.ts';

interface Snapshot {
  readonly program: Program;
  readonly state: WalkState;
  readonly variables: Values;
}

/** A cursor is the state of a walk, with its variables and its next step. */
export interface WalkCursor extends Snapshot {
  /** This is the next step. There is none at the end, or after a halt. */
  readonly position: Position | undefined;
  /** This says why the walk has stopped. The state is then the one from before, so that the reader can still go on. */
  readonly halt?: Halt;
  /** This move has led here. It is repeated when the reader sets a value that would have led elsewhere. */
  readonly move: { readonly from: Snapshot; readonly event: WalkEvent };
}

/**
 * Returns the cursor at the first step. A parameter gets the link's value, or else the alert's label, or else its
 * default.
 */
export function beginWalk(library: PageLibrary, { file, labels, values }: Incident): WalkCursor {
  const program = library.getProgram(file);
  const given = Object.fromEntries(
    Object.entries(values).filter(([name]) => library.names.has(name)),
  );
  const parameters = library.getPage(file).runbook?.parameters ?? [];
  const variables = { ...given };
  const defaults: string[] = [];
  for (const parameter of parameters) {
    if (parameter.type === 'secret') continue;
    const stated = given[parameter.name] ?? readLabel(parameter, labels);
    const value = stated ?? parameter.default;
    if (value === undefined) continue;
    variables[parameter.name] = value;
    if (stated === undefined) defaults.push(parameter.name);
  }
  const state = createWalkState(program.source.steps[0]?.id, { labels, defaults });
  return takeEvent(
    { program, state: { ...state, assigned: Object.keys(given) }, variables },
    { kind: 'start' },
  );
}

/** Returns the cursor after an event. */
export function takeEvent({ program, state, variables }: Snapshot, event: WalkEvent): WalkCursor {
  let known: Bindings = variables;
  let next = advanceWalk(program, state, event, known);
  // The runner would ask its shell for the other variables. Here they have no value.
  while ('needs' in next) {
    known = { ...known, ...Object.fromEntries(next.needs.map((name) => [name, null])) };
    next = advanceWalk(program, state, event, known);
  }
  const move = { from: { program, state, variables }, event };
  const { changes, clock } = next.state;
  if (next.halt)
    return {
      ...move.from,
      state: { ...state, changes, clock },
      halt: next.halt,
      position: undefined,
      move,
    };
  return {
    program,
    state: next.state,
    variables: applyBindings(variables, next.bindings),
    position: findPosition(program, next.state),
    move,
  };
}

/** Sets variables, and removes those whose binding is null. */
export function applyBindings(variables: Values, bindings: Bindings): Values {
  return Object.fromEntries(
    Object.entries({ ...variables, ...bindings }).filter(
      (pair): pair is [string, string] => pair[1] !== null,
    ),
  );
}

export function isAt({ position }: WalkCursor, file: string, id: string): boolean {
  return position?.file === file && position.step.id === id;
}

/** Returns the cursor at a step that the reader has chosen, on any page. */
export function moveTo(
  library: PageLibrary,
  cursor: WalkCursor,
  file: string,
  step: Step,
): WalkCursor {
  if (isAt(cursor, file, step.id)) return cursor;
  const program = library.extendProgram(cursor.program, file);
  return takeEvent(
    { ...cursor, program },
    { kind: 'seek', to: library.findDestination(file, step) },
  );
}

/** Sets a variable, or removes it if the value is null. */
export function setVariable(cursor: WalkCursor, name: string, value: string | null): WalkCursor {
  const assign = ({ program, state, variables }: Snapshot): Snapshot => ({
    program,
    state: { ...state, assigned: [...new Set([...state.assigned, name])] },
    variables: applyBindings(variables, { [name]: value }),
  });
  const { halt, position, move } = cursor;
  const isListOfLoop = position?.step.each?.some(({ list }) => list === name);
  const mayLeadElsewhere = halt?.kind === 'fail' || isListOfLoop;
  if (!mayLeadElsewhere)
    return { ...cursor, ...assign(cursor), move: { ...move, from: assign(move.from) } };
  const repeated = takeEvent(assign(move.from), move.event);
  return switchTab(repeated, name, value);
}

/** Sets a parameter of the first page. While a loop or a linked page uses its name, it is the value that comes back after that. */
export function setParameter(cursor: WalkCursor, name: string, value: string): WalkCursor {
  const stack = copyFrames(cursor.state.stack);
  const scope = listScopes(stack).find(({ shadowed }) => Object.hasOwn(shadowed, name));
  if (scope === undefined) return { ...cursor, variables: { ...cursor.variables, [name]: value } };
  scope.shadowed = { ...scope.shadowed, [name]: value };
  return { ...cursor, state: { ...cursor.state, stack } };
}

/**
 * Returns the cursor at which the runner goes on after an interruption. A change that was tried is offered for an undo
 * before it runs again. Otherwise the step that has led into a remedy runs again, because its finding may be gone.
 */
export function resumeWalk(cursor: WalkCursor, tried: 'pass' | 'fail' | undefined): WalkCursor {
  const { position, state } = cursor;
  if (position === undefined || state.suspended) return cursor;
  if (tried === undefined || position.step.undo === undefined)
    return takeEvent(cursor, { kind: 'recheck' });
  const undoValues = readUndoValues(cursor);
  return takeEvent(cursor, { kind: 'result', outcome: 'fail', request: 'retry', undoValues });
}

/** If the next step is in a tab that the new value of its variable does not choose, goes to the tab that it does choose. */
function switchTab(cursor: WalkCursor, name: string, value: string | null): WalkCursor {
  const loops = cursor.position?.step.each ?? [];
  const isInOtherTab = loops.some(({ list, only }) => list === name && only && only !== value);
  const frame = cursor.state.stack.at(-1);
  if (!isInOtherTab || frame === undefined) return cursor;
  const { file, steps } = cursor.program.getBody(frame);
  const first = steps.find(({ each = [] }) =>
    each.some(({ list, only }) => list === name && only === value),
  );
  if (first === undefined) return cursor;
  const to = { file, step: first.id, course: frame.procedure };
  return takeEvent(cursor, { kind: 'seek', to });
}

/** Returns whether two cursors are in the same turn of their loops. */
export function haveSameElements(one: WalkCursor, other: WalkCursor): boolean {
  return JSON.stringify(one.position?.elements) === JSON.stringify(other.position?.elements);
}

/** Returns whether each of these variables that had a value still has it at the cursor. */
export function keepsValues(
  had: Values,
  { variables }: WalkCursor,
  names: readonly string[],
): boolean {
  return names.every((name) => !had[name] || had[name] === variables[name]);
}

/** Returns the values that the undo of the next step would need. */
export function readUndoValues({ position, variables }: WalkCursor): Bindings {
  const names = position?.undoNames ?? [];
  return Object.fromEntries(names.map((name) => [name, variables[name] ?? null]));
}
