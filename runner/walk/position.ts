// What a state says about the step that comes next.
import type { Change } from '../model/change.ts';
import { type Procedure, stepKey, type Transition } from '../model/route.ts';
import type { Step } from '../model/runbook.ts';
import { namesNeededBy } from '../model/step-variables.ts';
import { listRequiredNames, usedNames } from '../model/used-names.ts';
import type { Program } from './program.ts';
import type { LoopFrame, UndoFrame, Values, WalkState } from './state.ts';
import { findUndone } from './undo.ts';

export interface PlacedStep {
  readonly file: string;
  readonly step: Step;
}

export interface Position extends PlacedStep {
  /** The elements of the loops around it. */
  readonly elements: Values;
  /** For each loop, the position in its list, from 1. */
  readonly rounds: Readonly<Record<string, { readonly at: number; readonly of: number }>>;
  /** Whether the step is none of the main path. */
  readonly isRouted: boolean;
  /** Where a decision has led, with the Setup that runs before it. */
  readonly procedure?: Procedure | undefined;
  /** Present if the step is an undo. */
  readonly undoes?: { readonly change: Change; readonly cause: UndoFrame['cause'] };
  /** The variables to keep for the step's undo. */
  readonly undoNames: readonly string[];
  /** Variables without which the step must not run, and which may have no value here. */
  readonly required: readonly string[];
}

/** Undefined if the walk is over. */
export function findPosition(program: Program, state: WalkState): Position | undefined {
  const change = findUndone(state);
  const undo = change && program.findChange(change)?.undo;
  if (state.undo && change && undo) {
    const { file, elements } = change;
    const required = listRequiredNames(undo).filter(
      (name) => program.written.has(name) || program.source.parameters.includes(name),
    );
    const procedure = { file, title: `Undo ${change.step}`, steps: [undo], parameters: [] };
    return {
      file,
      step: undo,
      elements,
      rounds: {},
      isRouted: true,
      procedure,
      undoes: { change, cause: state.undo.cause },
      undoNames: [],
      required,
    };
  }
  const frame = state.stack.at(-1);
  const step = frame && program.findStep(frame);
  if (frame === undefined || step === undefined) return undefined;
  const body = program.getBody(frame);
  const isRouted = frame.kind !== 'main';
  const elements = listElements(state);
  const rounds = listLoops(state).map(({ element, index, items }) => [
    element,
    { at: index + 1, of: items.length },
  ]);
  // Programs also read variables that no command names.
  const undoNames = step.undo && [
    'PWD',
    ...usedNames(step.undo),
    ...namesNeededBy({ ...step.undo, code: '' }),
    ...Object.keys(elements),
    ...body.parameters.map(({ name }) => name),
    ...program.source.parameters,
    ...program.exported,
  ];
  return {
    file: body.file,
    step,
    elements,
    rounds: Object.fromEntries(rounds),
    isRouted,
    procedure: isRouted ? body : undefined,
    undoNames: [...new Set(undoNames)],
    required: listRequiredNames(step).filter((name) => program.scoped.has(name)),
  };
}

function listLoops({ stack }: WalkState): readonly LoopFrame[] {
  return stack.flatMap(({ loops }) => loops.filter(({ items }) => items.length > 0));
}

export function listElements(state: WalkState): Values {
  return Object.fromEntries(
    listLoops(state).map(({ element, items, index }) => [element, items[index] ?? '']),
  );
}

export interface StepAhead extends PlacedStep {
  /** Whether only another decision leads to it. */
  readonly isNested: boolean;
}

/** The steps that the current remedy or undo may need after this one. `values` choose among tabs. */
export function listStepsAhead(
  program: Program,
  state: WalkState,
  values: Values,
): readonly StepAhead[] {
  const frame = state.stack.at(-1);
  if (frame === undefined || frame.step === null) return [];
  if (state.undo !== undefined) {
    const queued = new Set(state.undo.queue.slice(1));
    return state.changes.toReversed().flatMap((change) => {
      const step = queued.has(change.at) ? program.findChange(change)?.undo : undefined;
      return step ? { file: change.file, step, isNested: false } : [];
    });
  }
  if (frame.kind === 'main') return [];
  const isChosen = ({ each = [] }: Step): boolean =>
    each.every(({ list, only }) => only === undefined || (values[list] ?? only) === only);
  const { file, steps } = program.getBody(frame);
  const ahead = listReachable(
    program,
    file,
    steps.slice(program.findIndex(frame)).filter(isChosen),
  ).map((step) => ({ file, step, isNested: false }));
  const seen = new Set<string>();
  for (const from of ahead) {
    for (const way of listBindingWays(program, from)) {
      if ((way.kind !== 'remedy' && way.kind !== 'leave') || seen.has(way.course)) continue;
      seen.add(way.course);
      const hasSetup =
        program.getBody({ procedure: way.course, hasSetup: false }).file !== from.file;
      const body = program.getBody({ procedure: way.course, hasSetup });
      for (const step of body.steps.filter(isChosen))
        ahead.push({ file: body.file, step, isNested: true });
    }
  }
  const mayUndo = ahead.some(({ step }) => step.decision?.rows.some(({ undoes }) => undoes));
  const undos = ahead.flatMap((each) =>
    mayUndo && each.step.undo ? { ...each, step: each.step.undo, isNested: true } : [],
  );
  return [...ahead.slice(1), ...undos].filter(
    ({ step }) => step.skipReason === undefined && !step.isByHand,
  );
}

/** After a row has undone the remedy, nothing is left half done, so where it leads then is judged on its own. */
function listBindingWays(program: Program, { file, step }: PlacedStep): readonly Transition[] {
  const ways = program.source.route?.ways[stepKey(file, step)] ?? [];
  return ways.filter((way, row) => way.kind !== 'leave' || !step.decision?.rows[row]?.undoes);
}

/** Ends at a table that no row leads past. Rows only jump forward. */
function listReachable(program: Program, file: string, steps: readonly Step[]): readonly Step[] {
  const listWays = (step: Step) => program.source.route?.ways[stepKey(file, step)];
  const last = steps.findIndex(
    (step) =>
      !step.skipReason &&
      (step.each ?? []).every(({ only }) => only) &&
      listWays(step)?.every(({ kind }) => kind !== 'next'),
  );
  const before = steps.slice(0, last + 1);
  const jumps = before.some((step) => listWays(step)?.some(({ kind }) => kind === 'jump'));
  return last < 0 || jumps ? steps : before;
}
