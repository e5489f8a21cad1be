// What a procedure consists of: pure rules, and the access to the cluster that they decide about.
import type { WorkKind } from '../client/maintenance/mark.ts';

/** One part of a procedure, as data. The plan prints `what`, and the run prints it again when it begins that part. */
export type Task = { readonly what: string };

/** What a command prints in the end: the text for people, or the value with `--json`. */
export type Result = { readonly text: string; readonly json: unknown };

export type ProcedurePlan<Part extends Task> = {
  readonly title: string;
  /** Empty if there is nothing to do. The result is then measured all the same. */
  readonly tasks: readonly Part[];
  readonly notes: readonly string[];
  /** For a plan that needs no list. `--dry-run` prints this instead, and the run prints only its notes and its result. */
  readonly summary?: Result;
};

export type Verification =
  | { readonly answer: 'yes'; readonly result: Result }
  | { readonly answer: 'no'; readonly seen: readonly string[] }
  | { readonly answer: 'not measured'; readonly reason: string };

export type Work = {
  /** The reason in the maintenance marks. A later call with the same reason continues the work. */
  readonly why: string;
  /** The nodes to mark. */
  readonly nodes: readonly string[];
  /** Nodes that the work relies on without marking them. Nobody else may be working on them. */
  readonly others?: readonly string[];
  /** Other work may name this in `replaces`. */
  readonly kind?: WorkKind;
  /** The operator's own earlier work of these kinds is taken over. */
  readonly replaces?: readonly WorkKind[];
  /** Half done, the work leaves a state that nobody else must try to repair, so its marks stay. */
  readonly keepsMarks?: boolean;
  /** The work is a repair, which a full or read-only disk must not prevent. It goes on where no mark can be written. */
  readonly isRepair?: boolean;
  /** The work changes the hosts' files on purpose, so that they need a new baseline. */
  readonly changesHosts?: boolean;
};

/** What the marks say about earlier calls. */
export type Past = {
  /** An earlier call of this work has left its marks, because it was killed or is half done. */
  readonly isBegun: boolean;
  /** The reason in those marks. It differs from this work's own if this work replaces that one. */
  readonly begunAs?: string | undefined;
  /** The nodes have marks under which this work may run, whoever has set them. */
  readonly isMarked: boolean;
};

/** What an operator must know when a run has stopped early. */
export type Advice = {
  /** The state in which the cluster is left. */
  readonly state: string;
  /** How to go on, and how to go back if that is possible. */
  readonly ways: string;
};

/** `State` is what a plan needs to know, and `Outcome` is what is measured afterward. All functions are pure. */
export type Rules<State, Part extends Task, Outcome = State> = {
  work(state: State): Work;
  /** Throws a Refusal. */
  plan(state: State, past: Past): ProcedurePlan<Part>;
  verify(outcome: Outcome, before: State, plan: ProcedurePlan<Part>): Verification;
  /** `task` is the one that was under way, and undefined if all have ended. */
  advise(before: State, task: Part | undefined): Advice;
};

export type Run<State> = {
  readonly state: State;
  /** The reason in the marks under which the task runs. */
  readonly during: string;
  /** Prints a line of progress. */
  readonly tell: (line: string) => void;
};

export type Access<State, Part extends Task, Outcome = State> = {
  /** Changes nothing. `earlier` is the observation from before the lock, from which costly parts may be taken. */
  observe(earlier?: State): Promise<State>;
  act(task: Part, run: Run<State>): Promise<unknown>;
  /** Changes nothing. It is repeated until the verdict is yes, or the time is over. */
  measure(before: State): Promise<Outcome>;
};

export function planNothing(title: string, reason: string): ProcedurePlan<never> {
  return { title, tasks: [], notes: [`Nothing to do: ${reason}`] };
}

/** `faults` is what was seen instead of the wanted result. */
export function judge(faults: readonly string[], result: Result): Verification {
  return faults.length === 0 ? { answer: 'yes', result } : { answer: 'no', seen: faults };
}
