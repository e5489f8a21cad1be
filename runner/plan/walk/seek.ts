// Moves a walk to a step that its reader has chosen, and ends or begins the procedures and loops on the way.

import { type Parameter, readLabel } from '../../model/parameter.ts';
import { stepKey } from '../../model/route.ts';
import type { Step } from '../../model/runbook.ts';
import { isChange } from '../../model/step-class.ts';
import { popCall } from './calls.ts';
import type { Draft } from './draft.ts';
import { enterLoop, isInChosenTab, isInside } from './loops.ts';
import { bind, endScope, shadow } from './scopes.ts';
import { type CallFrame, createFrame, type Values } from './state.ts';

export interface Destination {
  readonly file: string;
  readonly step: string;
  /** The key of the procedure to call if no running one has the step. */
  readonly course: string;
}

/** Goes to the step. An undo that is under way is given up, and so is a procedure that was put aside. */
export function seekStep(draft: Draft, destination: Destination): void {
  const { state, program } = draft;
  if (state.undo) draft.restore(state.undo.shadowed);
  state.undo = undefined;
  state.suspended = undefined;
  if (state.stack.length === 0) state.stack.push(createFrame('main', '', false, state.clock));
  const depth = state.stack.findLastIndex((frame) => {
    const { file, places } = program.getBody(frame);
    return file === destination.file && places.has(destination.step);
  });
  if (depth < 0) callCourse(draft, destination);
  else returnTo(draft, depth);
  moveWithin(draft, destination.step);
  state.isSought = true;
}

/** Stays at the step, but in the turn that has these elements. A loop that lacks its element is left as it is. */
export function seekTurn(draft: Draft, elements: Values): void {
  for (const loop of draft.state.stack.flatMap(({ loops }) => loops)) {
    const wanted = elements[loop.element] ?? '';
    const index = loop.items.indexOf(wanted);
    if (index < 0 || loop.items[loop.index] === wanted) continue;
    endScope(draft, loop);
    loop.index = index;
    loop.since = draft.state.clock;
    bind(draft, loop.element, wanted);
  }
}

/** Ends all procedures above this depth of the stack. */
function returnTo(draft: Draft, depth: number): void {
  while (draft.state.stack.length > depth + 1) {
    leaveLoops(draft, undefined);
    popCall(draft);
  }
}

/** Leaves the loops of the current procedure, from the innermost, until the target is inside all that remain. */
function leaveLoops(draft: Draft, target: Step | undefined): void {
  const { loops } = draft.frame;
  for (const loop of loops.toReversed()) {
    if (isInside(target, loops)) return;
    endScope(draft, loop);
    loops.pop();
  }
}

/** Goes to a step of the current procedure, choosing the tabs and beginning the loops around it. */
function moveWithin(draft: Draft, id: string): void {
  const { frame, program, state } = draft;
  if (frame.step === id) return;
  const { steps } = program.getBody(frame);
  const target = steps.find((step) => step.id === id);
  const loops = target?.each ?? [];
  leaveLoops(draft, target);
  for (const loop of loops.slice(frame.loops.length)) {
    if (loop.only !== undefined) bind(draft, loop.list, loop.only);
    const around = [...frame.loops, loop];
    draft.goTo(steps.find((step) => isInside(step, around))?.id);
    enterLoop(draft, loop);
    const isEmpty = loop.only === undefined && frame.loops.at(-1)?.items.length === 0;
    draft.goTo(id);
    if (isEmpty && !state.isStopped) draft.stop('fail', `\`${loop.list}\` is empty`);
    if (state.isStopped) return;
  }
  draft.goTo(id);
}

/** Calls the procedure of the destination, as if a row had led there. */
function callCourse(draft: Draft, { file, course }: Destination): void {
  const { state, program } = draft;
  const caller = findCaller(draft, course);
  if (caller) {
    returnTo(draft, caller.depth);
    moveWithin(draft, caller.step.id);
  }
  const { parameters } = program.getBody({ procedure: course, hasSetup: false });
  const current = program.findStep(draft.frame);
  const isDetour = file !== draft.file || isRemedy(draft, course);
  // Only a diagnosis can be repeated afterwards. A rollback must not lead back into what it has undone.
  const isAtDiagnosis = current?.decision && !isChange(current) && !isInLoop(draft.frame);
  const returnsAfterward = caller !== undefined || (isDetour && isAtDiagnosis);
  if (!returnsAfterward)
    for (const frame of state.stack) Object.assign(frame, { step: null, loops: [], findings: [] });
  state.stack.push(createFrame('remedy', course, file !== draft.file, state.clock));
  bindMissingParameters(draft, parameters);
}

/** Gives each parameter without a value the alert's label, or else its default. */
function bindMissingParameters(draft: Draft, parameters: readonly Parameter[]): void {
  const { state, frame } = draft;
  shadow(
    draft,
    parameters.map(({ name }) => name),
    'binding',
  );
  for (const parameter of parameters.filter(({ name }) => draft.read(name) === null)) {
    const given = readLabel(parameter, state.labels);
    const value = given ?? parameter.default;
    if (value === undefined) continue;
    bind(draft, parameter.name, value);
    frame.bound = { ...frame.bound, [parameter.name]: given ? 'label' : 'default' };
  }
}

/** No row names an aside as its remedy, so it leads back to no diagnosis. */
function isRemedy({ program }: Draft, course: string): boolean {
  return Object.values(program.source.route?.ways ?? {}).some((ways) =>
    ways.some((way) => way.kind === 'remedy' && way.course === course),
  );
}

function isInLoop({ loops }: CallFrame): boolean {
  return loops.some(({ items }) => items.length > 0);
}

/** Finds a step with a row that has the procedure as its remedy. One at which the walk stands is preferred. */
function findCaller(draft: Draft, course: string): { depth: number; step: Step } | undefined {
  const { state, program } = draft;
  const callers = state.stack.flatMap((frame, depth) => {
    const { file, steps } = program.getBody(frame);
    return steps
      .filter((step) =>
        program.source.route?.ways[stepKey(file, step)]?.some(
          (way) => way.kind === 'remedy' && way.course === course,
        ),
      )
      .map((step) => ({ depth, step, isCurrent: step.id === frame.step }));
  });
  return (
    callers.findLast(({ isCurrent }) => isCurrent) ??
    callers.find(({ step }) => isInChosenTab(draft, step)) ??
    callers[0]
  );
}
