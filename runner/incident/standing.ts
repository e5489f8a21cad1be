// Drives the runner's state machine without a shell: the variables are part of the state.

import { readLabel } from '../model/parameter.ts';
import type { Step } from '../model/runbook.ts';
import type { Halt } from '../walk/draft.ts';
import { advanceWalk, type WalkEvent } from '../walk/machine.ts';
import { findPosition, type Position } from '../walk/position.ts';
import type { Program } from '../walk/program.ts';
import {
  type Bindings,
  copyFrames,
  createWalkState,
  listScopes,
  type Values,
  type WalkState,
} from '../walk/state.ts';
import type { PageLibrary } from './library.ts';
import type { Incident } from './record.ts';

interface Snapshot {
  readonly program: Program;
  readonly state: WalkState;
  readonly variables: Values;
}

/** A standing is the state of a walk, with its variables and its next step. */
export interface Standing extends Snapshot {
  /** This is the next step. There is none at the end, or after a halt. */
  readonly position: Position | undefined;
  /** This says why the walk has stopped. The state is then the one from before, so that the reader can still go on. */
  readonly halt?: Halt;
  /** This move has led here. It is repeated when the reader sets a value that would have led elsewhere. */
  readonly move: { readonly from: Snapshot; readonly event: WalkEvent };
}

/**
 * Returns the standing at the first step. A parameter gets the link's value, or else the alert's label, or else its
 * default.
 */
export function beginWalk(library: PageLibrary, { file, labels, values }: Incident): Standing {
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

/** Returns the standing after an event. */
export function takeEvent({ program, state, variables }: Snapshot, event: WalkEvent): Standing {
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

export function isAt({ position }: Standing, file: string, id: string): boolean {
  return position?.file === file && position.step.id === id;
}

/** Returns the standing at a step that the reader has chosen, on any page. */
export function moveTo(
  library: PageLibrary,
  standing: Standing,
  file: string,
  step: Step,
): Standing {
  if (isAt(standing, file, step.id)) return standing;
  const program = library.extendProgram(standing.program, file);
  return takeEvent(
    { ...standing, program },
    { kind: 'seek', to: library.findDestination(file, step) },
  );
}

/** Sets a variable, or removes it if the value is null. */
export function setVariable(standing: Standing, name: string, value: string | null): Standing {
  const assign = ({ program, state, variables }: Snapshot): Snapshot => ({
    program,
    state: { ...state, assigned: [...new Set([...state.assigned, name])] },
    variables: applyBindings(variables, { [name]: value }),
  });
  const { halt, position, move } = standing;
  const isListOfLoop = position?.step.each?.some(({ list }) => list === name);
  const mayLeadElsewhere = halt?.kind === 'fail' || isListOfLoop;
  if (!mayLeadElsewhere)
    return { ...standing, ...assign(standing), move: { ...move, from: assign(move.from) } };
  const repeated = takeEvent(assign(move.from), move.event);
  return switchTab(repeated, name, value);
}

/** Sets a parameter of the first page. While a loop or a linked page uses its name, it is the value that comes back after that. */
export function setParameter(standing: Standing, name: string, value: string): Standing {
  const stack = copyFrames(standing.state.stack);
  const scope = listScopes(stack).find(({ shadowed }) => Object.hasOwn(shadowed, name));
  if (scope === undefined)
    return { ...standing, variables: { ...standing.variables, [name]: value } };
  scope.shadowed = { ...scope.shadowed, [name]: value };
  return { ...standing, state: { ...standing.state, stack } };
}

/**
 * Returns the standing at which the runner goes on after an interruption. A change that was tried is offered for an undo
 * before it runs again. Otherwise the step that has led into a remedy runs again, because its finding may be gone.
 */
export function resumeWalk(standing: Standing, tried: 'pass' | 'fail' | undefined): Standing {
  const { position, state } = standing;
  if (position === undefined || state.suspended) return standing;
  if (tried === undefined || position.step.undo === undefined)
    return takeEvent(standing, { kind: 'recheck' });
  const undoValues = readUndoValues(standing);
  return takeEvent(standing, { kind: 'result', outcome: 'fail', request: 'retry', undoValues });
}

/** If the next step is in a tab that the new value of its variable does not choose, goes to the tab that it does choose. */
function switchTab(standing: Standing, name: string, value: string | null): Standing {
  const loops = standing.position?.step.each ?? [];
  const isInOtherTab = loops.some(({ list, only }) => list === name && only && only !== value);
  const frame = standing.state.stack.at(-1);
  if (!isInOtherTab || frame === undefined) return standing;
  const { file, steps } = standing.program.getBody(frame);
  const first = steps.find(({ each = [] }) =>
    each.some(({ list, only }) => list === name && only === value),
  );
  if (first === undefined) return standing;
  const to = { file, step: first.id, course: frame.procedure };
  return takeEvent(standing, { kind: 'seek', to });
}

/** Returns whether two standings are in the same turn of their loops. */
export function haveSameElements(one: Standing, other: Standing): boolean {
  return JSON.stringify(one.position?.elements) === JSON.stringify(other.position?.elements);
}

/** Returns the values that the undo of the next step would need. */
export function readUndoValues({ position, variables }: Standing): Bindings {
  const names = position?.undoNames ?? [];
  return Object.fromEntries(names.map((name) => [name, variables[name] ?? null]));
}
