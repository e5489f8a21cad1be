// Drives the runner's state machine without a shell: the variables are part of the state.

import { findValue } from '../model/aliases.ts';
import { readLabel } from '../model/parameter.ts';
import type { Step } from '../model/runbook.ts';
import type { Halt } from '../walk/draft.ts';
import { advanceWalk, type WalkEvent } from '../walk/machine.ts';
import { findPosition, type Position } from '../walk/position.ts';
import type { Program } from '../walk/program.ts';
import { type Bindings, createWalkState, type Values, type WalkState } from '../walk/state.ts';
import type { SiteLibrary } from './library.ts';
import type { Incident } from './record.ts';

interface Snapshot {
  readonly program: Program;
  readonly state: WalkState;
  readonly variables: Values;
}

export interface Standing extends Snapshot {
  /** The next step. There is none at the end, or after a halt. */
  readonly position: Position | undefined;
  /** The state is then the one before it, so that the reader can still go on. */
  readonly halt?: Halt;
  /** How it was reached. This is repeated for a value that would have led elsewhere. */
  readonly move: { readonly from: Snapshot; readonly event: WalkEvent };
}

export function beginWalk(library: SiteLibrary, { file, labels, values }: Incident): Standing {
  const program = library.getProgram(file);
  const given = Object.fromEntries(
    Object.entries(values).filter(([name]) => library.names.has(name)),
  );
  const parameters = library.getPage(file).runbook?.parameters ?? [];
  const own = parameters.flatMap((parameter) => {
    const stated = findValue(parameter, given) ?? readLabel(parameter, labels);
    const value = parameter.type === 'secret' ? undefined : (stated ?? parameter.default);
    return value === undefined
      ? []
      : { name: parameter.name, value, isDefault: stated === undefined };
  });
  const defaults = own.flatMap(({ name, isDefault }) => (isDefault ? name : []));
  const state = createWalkState(program.source.steps[0]?.id, { labels, defaults });
  const variables = {
    ...given,
    ...Object.fromEntries(own.map(({ name, value }) => [name, value])),
  };
  return takeEvent(
    { program, state: { ...state, assigned: Object.keys(given) }, variables },
    { kind: 'start' },
  );
}

export function takeEvent({ program, state, variables }: Snapshot, event: WalkEvent): Standing {
  let known: Bindings = variables;
  let next = advanceWalk(program, state, event, known);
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

export function moveTo(
  library: SiteLibrary,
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
  const steers = halt?.kind === 'fail' || position?.step.each?.some(({ list }) => list === name);
  if (!steers)
    return { ...standing, ...assign(standing), move: { ...move, from: assign(move.from) } };
  const repeated = takeEvent(assign(move.from), move.event);
  const tab = repeated.position?.step.each?.find(
    ({ list, only }) => list === name && only && only !== value,
  );
  const frame = repeated.state.stack.at(-1);
  const body = tab && frame && repeated.program.getBody(frame);
  const first = body?.steps.find(({ each }) =>
    each?.some(({ list, only }) => list === name && only === value),
  );
  if (!body || !frame || !first) return repeated;
  return takeEvent(repeated, {
    kind: 'seek',
    to: { file: body.file, step: first.id, course: frame.procedure },
  });
}
