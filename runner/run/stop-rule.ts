// Decides whether the next step of an unattended run may start, after those above it.
import { mayChange, type Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { WaitingSteps } from './waiting-steps.ts';

export interface StepEnd {
  /** Whether its expectations were met as the page has them. */
  readonly hasPassed: boolean;
  /** Whether the run goes on, as `update` does after it has rewritten a sample. */
  readonly goesOn: boolean;
  readonly isShellLost: boolean;
}

/** A change that did not run, although the run went on after a check above it. */
export interface HeldBack {
  readonly check: Step;
  readonly change: Step;
}

export class StopRule {
  heldBack: HeldBack | undefined;
  readonly #plan: Plan;
  /** Only with `--keep-going`. */
  readonly #waiting: WaitingSteps | undefined;
  #stoppedAt: Step | undefined;
  /** The first step that did not pass. */
  #failedCheck: Step | undefined;

  /** `failedCheck`: a step of an earlier phase that did not pass. */
  constructor(plan: Plan, keepsGoing: boolean, failedCheck?: Step) {
    this.#failedCheck = failedCheck;
    this.#plan = plan;
    this.#waiting = keepsGoing ? new WaitingSteps(plan) : undefined;
  }

  /** Whether a wrong change would be made to a system that no fixture removes afterwards. */
  isAtStake(step: Step): boolean {
    const runs = step.skipReason === undefined;
    return runs && this.#plan.fixture === undefined && mayChange(step, this.#plan);
  }

  /** Undefined if the step may start. */
  reasonToSkip(step: Step): string | undefined {
    const check = this.#failedCheck;
    let cause = this.#waiting === undefined ? this.#stoppedAt : this.#waiting.find(step);
    if (cause === undefined && check !== undefined && this.isAtStake(step)) {
      this.heldBack = { check, change: step };
      this.#stoppedAt = check;
      cause = check;
    }
    if (cause === undefined) return undefined;
    this.#waiting?.add(step, false);
    return `Step \`${cause.id}\` did not pass`;
  }

  note(step: Step, { hasPassed, goesOn, isShellLost }: StepEnd): void {
    if (!hasPassed) this.#failedCheck ??= step;
    if (goesOn) return;
    this.#stoppedAt ??= step;
    this.#waiting?.add(step, isShellLost);
  }
}
