// Which steps still make sense after one that did not pass, for `--keep-going`.
import { mayChange, type Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { namesSetBy, variablesUsedBy } from '../model/step-variables.ts';

/**
 * A change waits for every check above it, because the check may guard it; everything waits for a change. A read-only
 * step waits for the steps whose variables it uses.
 */
export class WaitingSteps {
  /** Later steps wait for this one, whatever they do. */
  #all: Step | undefined;
  /** The first step that did not pass. */
  #first: Step | undefined;
  readonly #variables = new Map<string, Step>();
  readonly #plan: Plan;

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  /** The step that this one waits for; undefined if it can run. */
  find(step: Step): Step | undefined {
    if (this.#all !== undefined) return this.#all;
    if (mayChange(step, this.#plan)) return this.#first;
    for (const { name } of variablesUsedBy(step)) {
      const source = this.#variables.get(name);
      if (source !== undefined) return source;
    }
    return undefined;
  }

  /** `isShellLost`: the steps below have lost the state that the page built up. */
  add(step: Step, isShellLost: boolean): void {
    this.#first ??= step;
    if (mayChange(step, this.#plan) || isShellLost) this.#all ??= step;
    for (const name of namesSetBy(step)) this.#variables.set(name, step);
  }
}
