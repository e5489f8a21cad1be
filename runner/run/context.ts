// Input and output of one run of one page.

import type { Masker } from '../mask/masker.ts';
import type { Change } from '../model/change.ts';
import type { RunEvent } from '../model/event.ts';
import type { Plan, PlannedPhase } from '../model/plan.ts';
import type { RecordedEnd } from '../model/recorded-end.ts';
import type { RunbookReport, StepReport } from '../model/report.ts';
import type { Halt } from '../plan/walk/draft.ts';
import type { WalkEvent } from '../plan/walk/machine.ts';
import type { Program } from '../plan/walk/program.ts';
import type { Bindings, WalkState } from '../plan/walk/state.ts';
import type { RunFolder } from '../shell/run-folder.ts';
import type { AfterStepHook } from './after-step.ts';
import type { Alone, GateVisit } from './gate-visit.ts';
import type { OpenShell, ReachedStep, Recorder, StepController } from './step-controller.ts';
import type { HeldBack } from './stop-rule.ts';
import type { RunValues } from './values/values.ts';

/** Resolves to the reason why a step of the page may not run unasked, if there is one. */
export type StepVeto = (visit: GateVisit) => Promise<string | undefined>;

/** Must call `run`, which resolves to whether all steps have passed so far. */
export type PhaseHook = (phase: PlannedPhase, run: () => Promise<boolean>) => Promise<void>;

export interface EndingRun {
  readonly plan: Plan;
  readonly context: RunbookContext;
  readonly values: RunValues;
  readonly reports: readonly StepReport[];
}

/** Resolves to the reason why a Teardown is left for later, if it is. */
export type TeardownHook = (at: {
  readonly run: EndingRun;
  readonly phase: PlannedPhase;
  readonly folder: RunFolder;
  readonly labels: Readonly<Record<string, string>>;
  readonly hasFailed: boolean;
}) => Promise<string | undefined>;

/** The place at which the walk of an earlier run goes on. */
export interface Resumption {
  readonly program: Program;
  readonly state: WalkState;
  /** The variables that differ from the plan's parameters there. */
  readonly bindings: Bindings;
  /** The walk takes this first. Default: none. */
  readonly event?: WalkEvent | undefined;
}

export interface RunbookContext {
  /** The caller's environment, with that of the config. Shells get what `provideEnvironment` makes of it. */
  readonly env: Readonly<Record<string, string>>;
  /** The run adds its secrets to this masker, and uses it. Default: one of its own. */
  readonly masker?: Masker | undefined;
  /** Interrupts the running step; teardown still runs. */
  readonly signal: AbortSignal;
  readonly emit: (event: RunEvent) => void;
  /** After a step that did not pass, run those that do not depend on it. Default: skip the rest of the page. */
  readonly keepGoing?: boolean | undefined;
  /** Hook that decides about each of the page's steps. Default: run all until one does not pass. */
  readonly lead?: StepController;
  /** Is awaited after the page's last step in a run with `lead`, before its shell ends. */
  readonly afterSteps?: (shell: OpenShell) => Promise<void>;
  /** Keeps the journal of a run without `lead`. Default: none. */
  readonly recorder?: Recorder | undefined;
  /** Called when a decision or a loop ends the page's steps. Its reason is not masked. */
  readonly onHalt?: (halt: Halt) => void;
  /** Called when a loop, a linked page or an undo of a live run sets or removes variables. */
  readonly onBind?: (bindings: Bindings) => void;
  /** Where the page's steps begin, and with which variables. Default: at the top. */
  readonly resume?: Resumption | undefined;
  /** Those of the run that this one continues or undoes. Default: none. */
  readonly earlierChanges?: readonly Change[];
  /** Reports the output of steps that pass, too. Default false. */
  readonly keepsOutput?: boolean | undefined;
  /** Reports get examples for the site. Default false. */
  readonly keepsExamples?: boolean;
  /** Reports of tests get a trace for the record, with or without the output of the steps. Default: they get none. */
  readonly tracing?: 'output' | 'digests' | undefined;
  /** Asked before each of the page's steps in a run without `lead`. Without either, no step runs that needs a confirmation. */
  readonly gate?: StepVeto | undefined;
  /** In a live run without `lead`, it is asked in place of `gate`, and asks that in turn. */
  readonly admit?: ((turn: ReachedStep & GateVisit) => Promise<string | undefined>) | undefined;
  /** For the gate's questions, where several runs share a terminal. Default: none. */
  readonly alone?: Alone | undefined;
  /** Wraps each phase that is not skipped. Default: none. */
  readonly aroundPhase?: PhaseHook | undefined;
  /** Asked before each Teardown. Default: all run. */
  readonly deferTeardown?: TeardownHook | undefined;
  /** The run fails if its scenario ends worse than this. Default: any end that the scenario accepts will do. */
  readonly recordedEnds?: readonly RecordedEnd[] | undefined;
  /** Hook after every step, including those of the fixture; may replace the verdict. Default: none. */
  readonly settle?: AfterStepHook | undefined;
}

export interface RunbookResult {
  readonly report: RunbookReport;
  /** Version of bash in the local shell; empty if none was started. */
  readonly bash: string;
  /** Present if the hook went on after a step that did not pass, and the run stopped at a change. */
  readonly heldBack?: HeldBack;
}

/** Runs a plan once, and emits all its events but the last. */
export type PlanRunner = (plan: Plan, context: RunbookContext) => Promise<RunbookResult>;
