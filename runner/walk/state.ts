// Where a walk through a page stands. It is plain JSON, and names steps by their ids, so it can be saved and restored.
import type { Change } from '../model/change.ts';

export type Values = Readonly<Record<string, string>>;
/** Null: the variable has no value. */
export type Bindings = Readonly<Record<string, string | null>>;

export interface WalkState {
  /** The call stack, from the main path to the procedure that has the current step. Empty: the walk is over. */
  stack: CallFrame[];
  /** Nothing is repeated and no row is followed any more. The remaining steps are still visited, to be reported. */
  isStopped: boolean;
  /** The number of the current visit of a step, from 0. */
  clock: number;
  /** The last visit that may have changed something; -1 before the first. */
  changedAt: number;
  /** Labels of the alert that linked pages ask for. Null: the alerts disagree. */
  labels: Bindings;
  /** Parameters of procedures that a step has set. A variable of the caller's shell is not handed on. */
  assigned: readonly string[];
  /** Variables that a linked page or a search has left as its result, and that the next one may replace. */
  results: readonly string[];
  /** For each linked page, one entry for each set of parameters with which it was used. */
  pageUses: readonly PageUse[];
  /** Those that are not undone, oldest first. Empty if no step has an undo. */
  changes: readonly Change[];
  undo?: UndoFrame | undefined;
  /** A procedure that was interrupted, while the step that led to it runs again. */
  suspended?: { readonly frames: readonly CallFrame[]; readonly values: Bindings } | undefined;
}

export interface Scope {
  /** The values that come back when the scope ends. */
  shadowed: Bindings;
  /** The clock at its start. */
  since: number;
}

export interface CallFrame extends Scope {
  readonly kind: 'main' | 'remedy' | 'leave' | 'stop';
  /** Key of `Route.courses`. Empty for the main path. */
  readonly procedure: string;
  /** Whether it is on another page than its caller. Only then is it a scope of values. */
  readonly isLinked: boolean;
  hasSetup: boolean;
  /** Null: after the last one. */
  step: string | null;
  /** The outermost first. */
  loops: LoopFrame[];
  /** Parameters that got their value at its start, and from where. */
  bound: Readonly<Record<string, 'label' | 'default'>>;
  /** What the current step has found in its visits so far. */
  findings: readonly Finding[];
}

export interface LoopFrame extends Scope {
  readonly scope: string;
  readonly element: string;
  readonly list: string;
  /** The step at which each turn begins. */
  readonly first: string;
  /** Empty for a tab, and in a stopped walk. */
  readonly items: readonly string[];
  index: number;
}

/** A row that was followed. */
export interface Finding {
  readonly when: string;
  readonly action: string;
  readonly captured: Bindings;
  readonly at: number;
}

export interface PageUse {
  readonly file: string;
  /** Its parameters, what its Setup has set, and what its Teardown needs. */
  readonly values: Bindings;
  /** Whether the shell has all that its Setup made. */
  readonly isSetUp: boolean;
}

export interface UndoFrame {
  /**
   * `row`: the page asks for it. `offer`: a remedy did not help. `request`: the user asks for it. `retry`: a change has
   * failed, and is about to run again. `second-try`: the same for a remedy that did not help.
   */
  readonly cause: 'row' | 'offer' | 'request' | 'retry' | 'second-try';
  /** The visits of the changes that are left, newest first. */
  queue: readonly number[];
  shadowed: Bindings;
  hasRun: boolean;
}

/** `earlier`: the changes of the run that this one continues. */
export function createWalkState(
  first: string | undefined,
  {
    labels = {},
    defaults = [],
    earlier = [],
  }: {
    readonly labels?: Bindings;
    readonly defaults?: readonly string[];
    readonly earlier?: readonly Change[];
  } = {},
): WalkState {
  const main: CallFrame = {
    ...createFrame('main', '', false, 0),
    step: first ?? null,
    bound: Object.fromEntries(defaults.map((name) => [name, 'default'])),
  };
  const clock = (earlier.at(-1)?.at ?? -1) + 1;
  return {
    stack: [main],
    isStopped: false,
    clock,
    changedAt: -1,
    labels,
    assigned: [],
    results: [],
    pageUses: [],
    changes: earlier,
  };
}

export function createFrame(
  kind: CallFrame['kind'],
  procedure: string,
  isLinked: boolean,
  since: number,
): CallFrame {
  const empty = { hasSetup: false, step: null, loops: [], bound: {}, findings: [], shadowed: {} };
  return { kind, procedure, isLinked, ...empty, since };
}

export function copyFrames(frames: readonly CallFrame[]): CallFrame[] {
  return frames.map((frame) => ({ ...frame, loops: frame.loops.map((loop) => ({ ...loop })) }));
}

/** The outermost first. */
export function listScopes(frames: readonly CallFrame[]): readonly Scope[] {
  return frames.flatMap((frame) => [frame, ...frame.loops.filter(({ items }) => items.length > 0)]);
}
