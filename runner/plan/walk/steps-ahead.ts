// Lists the steps that a procedure may still need, so that a policy can refuse it before its first change.
import { stepKey, type Transition } from '../../model/route.ts';
import type { Step } from '../../model/runbook.ts';
import type { PlacedStep } from './position.ts';
import type { Program } from './program.ts';
import type { CallFrame, UndoFrame, Values, WalkState } from './state.ts';

export interface StepAhead extends PlacedStep {
  /** Whether only another decision leads to it. */
  readonly isNested: boolean;
}

/** Returns the steps that the current procedure or undo may need after this one. `values` choose among tabs. */
export function listStepsAhead(
  program: Program,
  state: WalkState,
  values: Values,
): readonly StepAhead[] {
  const frame = state.stack.at(-1);
  if (frame === undefined || frame.step === null) return [];
  if (state.undo !== undefined) return listQueuedUndos(program, state, state.undo);

  const steps = listRestOfProcedure(program, frame, values);
  const ahead = [...steps.slice(1), ...listPossibleUndos(steps)];
  return ahead.filter(({ step }) => step.skipReason === undefined && !step.isByHand);
}

function listQueuedUndos(
  program: Program,
  { changes }: WalkState,
  { queue }: UndoFrame,
): readonly StepAhead[] {
  const queued = new Set(queue.slice(1));
  return changes.toReversed().flatMap((change) => {
    const step = queued.has(change.at) ? program.findChange(change)?.undo : undefined;
    return step ? { file: change.file, step, isNested: false } : [];
  });
}

/** Returns the current step, those after it, and the steps of every procedure that their rows can call. */
function listRestOfProcedure(
  program: Program,
  frame: CallFrame,
  values: Values,
): readonly StepAhead[] {
  // While the variable of some tabs has no value, any of them may be chosen.
  const mayBeChosen = ({ each = [] }: Step): boolean =>
    each.every(({ list, only }) => only === undefined || (values[list] ?? only) === only);
  const { file, steps } = program.getBody(frame);
  const rest = steps.slice(program.findIndex(frame)).filter(mayBeChosen);
  const ahead = listReachable(program, file, rest).map((step) => ({ file, step, isNested: false }));

  const called = new Set<string>();
  // The list grows while it is read, because a called procedure can call others.
  for (const from of ahead) {
    for (const procedure of listCalledProcedures(program, from)) {
      if (called.has(procedure)) continue;
      called.add(procedure);
      const isLinked = program.getBody({ procedure, hasSetup: false }).file !== from.file;
      const body = program.getBody({ procedure, hasSetup: isLinked });
      for (const step of body.steps.filter(mayBeChosen))
        ahead.push({ file: body.file, step, isNested: true });
    }
  }
  return ahead;
}

/** If any row among the steps says `Undo`, the undo of each of them may run. */
function listPossibleUndos(steps: readonly StepAhead[]): readonly StepAhead[] {
  const mayUndo = steps.some(({ step }) => step.decision?.rows.some(({ undoes }) => undoes));
  if (!mayUndo) return [];
  return steps.flatMap(({ file, step }) =>
    step.undo ? { file, step: step.undo, isNested: true } : [],
  );
}

/** After a row has undone the remedy, nothing is left half done, so where it leads then is judged on its own. */
function listCalledProcedures(program: Program, { file, step }: PlacedStep): readonly string[] {
  return (listTransitions(program, file, step) ?? []).flatMap((transition, row) => {
    if (transition.kind === 'remedy') return transition.course;
    const undoes = step.decision?.rows[row]?.undoes;
    return transition.kind === 'leave' && !undoes ? transition.course : [];
  });
}

/** Cuts the steps off after the first table that no row leads past. A jump may lead past it, since rows jump forward. */
function listReachable(program: Program, file: string, steps: readonly Step[]): readonly Step[] {
  const isDeadEnd = (step: Step): boolean => {
    const alwaysRuns = !step.skipReason && (step.each ?? []).every(({ only }) => only);
    const transitions = listTransitions(program, file, step);
    return alwaysRuns && transitions?.every(({ kind }) => kind !== 'next') === true;
  };
  const mayJump = (step: Step) =>
    listTransitions(program, file, step)?.some(({ kind }) => kind === 'jump');
  const last = steps.findIndex(isDeadEnd);
  const reachable = steps.slice(0, last + 1);
  return last < 0 || reachable.some(mayJump) ? steps : reachable;
}

/** Returns where each row of a step leads, or undefined if the step has no table. */
function listTransitions(
  program: Program,
  file: string,
  step: Step,
): readonly Transition[] | undefined {
  return program.source.route?.ways[stepKey(file, step)];
}
