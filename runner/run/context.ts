// Input and output of one run of one page.

import type { RunFolder } from '../execute/run-folder.ts';
import type { RunEvent } from '../model/event.ts';
import type { Plan, PlannedPhase } from '../model/plan.ts';
import type { RunbookReport, StepReport } from '../model/report.ts';
import type { AfterStepHook } from './after-step.ts';
import type { StepController } from './step-controller.ts';
import type { HeldBack } from './stop-rule.ts';
import type { RunValues } from './values.ts';
import type { Halt, Visit } from './walk.ts';

/** Resolves to the reason why a step of the page may not run unasked, if there is one. */
export type StepGate = (visit: Visit) => Promise<string | undefined>;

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

export interface RunbookContext {
  /** Environment variables of every shell. */
  readonly env: Readonly<Record<string, string>>;
  /** Interrupts the running step; teardown still runs. */
  readonly signal: AbortSignal;
  readonly emit: (event: RunEvent) => void;
  /** After a step that did not pass, run those that do not depend on it. Default: skip the rest of the page. */
  readonly keepGoing?: boolean;
  /** Hook that decides about each of the page's steps. Default: run all until one does not pass. */
  readonly lead?: StepController;
  /** Called when a decision or a loop ends the page's steps. Its reason is not masked. */
  readonly onHalt?: (halt: Halt) => void;
  /** Reports the output of steps that pass, too. Default false. */
  readonly keepsOutput?: boolean;
  /** Reports get examples for the site. Default false. */
  readonly keepsExamples?: boolean;
  /** Asked before each of the page's steps in a run without `lead`. Default: all may run. */
  readonly gate?: StepGate;
  /** Wraps each phase that is not skipped. Default: none. */
  readonly aroundPhase?: PhaseHook | undefined;
  /** Asked before each Teardown. Default: all run. */
  readonly deferTeardown?: TeardownHook | undefined;
  /** Hook after every step, including those of the fixture; may replace the verdict. Default: none. */
  readonly settle?: AfterStepHook;
}

export interface RunbookResult {
  readonly report: RunbookReport;
  /** Version of bash in the local shell; empty if none was started. */
  readonly bash: string;
  /** Present if the hook went on after a step that did not hold, and the run stopped at a change. */
  readonly heldBack?: HeldBack;
}
