// Reads from a state which step comes next.
import type { Change } from '../../model/change.ts';
import type { Procedure } from '../../model/route.ts';
import type { Step } from '../../model/runbook.ts';
import { namesComparedBy } from '../../model/step-variables.ts';
import { listRequiredNames, usedNames } from '../../model/used-names.ts';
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

/** Returns the step that runs next, with all that its caller needs to know. Returns undefined if the walk is over. */
export function findPosition(program: Program, state: WalkState): Position | undefined {
  return findUndoPosition(program, state) ?? findStepPosition(program, state);
}

function findUndoPosition(program: Program, state: WalkState): Position | undefined {
  const change = findUndone(state);
  if (state.undo === undefined || change === undefined) return undefined;
  const undo = program.findChange(change)?.undo;
  if (undo === undefined) return undefined;
  const { file, elements } = change;
  const required = listRequiredNames(undo).filter(
    (name) => program.written.has(name) || program.source.parameters.includes(name),
  );
  return {
    file,
    step: undo,
    elements,
    rounds: {},
    isRouted: true,
    procedure: { file, title: `Undo ${change.step}`, steps: [undo], parameters: [] },
    undoes: { change, cause: state.undo.cause },
    undoNames: [],
    required,
  };
}

function findStepPosition(program: Program, state: WalkState): Position | undefined {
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
    ...namesComparedBy(step.undo),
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

/** Returns the current item of each loop that the walk is in, by the name of its variable. */
export function listElements(state: WalkState): Values {
  return Object.fromEntries(
    listLoops(state).map(({ element, items, index }) => [element, items[index] ?? '']),
  );
}
