// Hook that decides before each step what to do, instead of running all steps until one does not pass.

import type { PlannedPhase } from '../model/plan.ts';
import type { StepReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import type { ShellParts } from '../model/shell-parts.ts';

export interface RunStepOptions {
  /** Exported to this step and all later ones. Default: none. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Interrupts only this step. Its shell is lost then, like after a deadline. */
  readonly signal?: AbortSignal;
}

export interface RanStep {
  /** Includes the output even if the step passed. */
  readonly report: StepReport;
  readonly captured: Readonly<Record<string, string>>;
  /** The next step gets a new shell, with the state that this one had before the step. */
  readonly isShellLost: boolean;
  /** What the step changed in its shell, besides its captures. A variable without a value was unset. */
  readonly changed?: Omit<ShellParts, 'variables'> & {
    readonly variables: ReadonlyMap<string, string | undefined>;
  };
  /** Variables that the step may have set before its shell ended. */
  readonly unknown?: readonly string[];
}

export interface InspectOptions {
  /** Exported first. Default: none. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Entered first. Default: the shell stays where it is. */
  readonly directory?: string | undefined;
  /** Asks the shell, which also finds a connection that hangs. Default: trusts what it said last. */
  readonly probes?: boolean;
}

export interface ShellLoss {
  /** Whether the result of a step has said so already. */
  readonly isTold: boolean;
  /** What the new shell could not be given. */
  readonly lost: ShellParts;
}

/** The shell as the step would find it. Secrets are not masked. */
export interface ShellView {
  readonly values: ReadonlyMap<string, string>;
  readonly functions: ReadonlySet<string>;
  /** Undefined if no shell has started. */
  readonly directory: string | undefined;
  /** False if the shell did not answer, so that the rest is what it said earlier. */
  readonly isCurrent: boolean;
  /** What has been set since the shell began. */
  readonly own: ShellParts;
  /** Present once after the shell was replaced. */
  readonly loss?: ShellLoss;
}

/** The current step. */
export interface StepTurn {
  readonly phase: PlannedPhase;
  readonly step: Step;
  /** Replaces a shell that has ended. The next `run` uses the shell that was inspected, or none. */
  readonly inspect: (options?: InspectOptions) => Promise<ShellView>;
  /** Masks all secrets that the run knows so far. */
  readonly mask: (text: string) => string;
  /** Runs the step. May be called several times to retry, or not at all. */
  readonly run: (options?: RunStepOptions) => Promise<RanStep>;
}

export type StepDecision =
  /** Continue with the next step, whatever the result was. */
  | { readonly kind: 'go-on' }
  /** Do not run this step. */
  | { readonly kind: 'skip'; readonly reason: string }
  /** Run no further step of this phase. */
  | { readonly kind: 'stop'; readonly reason: string };

export type StepController = (turn: StepTurn) => Promise<StepDecision>;

/** For a step that ran several times, the last result is reported. */
export async function runControlled(
  phase: PlannedPhase,
  lead: StepController,
  steps: Pick<StepTurn, 'inspect' | 'mask'> & {
    readonly run: (step: Step, options: RunStepOptions) => Promise<RanStep>;
    /** Returns the report of a step that does not run. */
    readonly skip: (step: Step, reason: string) => StepReport;
  },
  onReport: (report: StepReport) => void,
): Promise<void> {
  let stopReason: string | undefined;
  for (const step of phase.steps) {
    let report: StepReport | undefined;
    if (stopReason === undefined) {
      const decision = await lead({
        phase,
        step,
        inspect: steps.inspect,
        mask: steps.mask,
        run: async (options = {}) => {
          if (step.skipReason !== undefined) {
            report = steps.skip(step, step.skipReason);
            return { report, captured: {}, isShellLost: false };
          }
          const ran = await steps.run(step, options);
          report = ran.report;
          return ran;
        },
      });
      if (decision.kind === 'stop') stopReason = decision.reason;
      if (decision.kind === 'skip') report ??= steps.skip(step, decision.reason);
    }
    onReport(report ?? steps.skip(step, stopReason ?? 'Not run'));
  }
}
