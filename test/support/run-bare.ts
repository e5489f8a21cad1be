// Runs plans below the engine's entrance, for the tests of `runner/run/`. Such a run has no lock, journal or record.
import type { Plan } from '../../runner/model/plan.ts';
import type { AfterStepHook } from '../../runner/run/after-step.ts';
import type { RunbookContext } from '../../runner/run/context.ts';
import { type Schedule, scheduleRuns } from '../../runner/run/run.ts';
import { runPlan } from '../../runner/run/run-plan.ts';
import { runWithRetries } from '../../runner/run/run-with-retries.ts';

export interface BareOptions extends Schedule, Omit<RunbookContext, 'emit' | 'settle'> {
  readonly retries?: number;
  readonly settleFor?: (plan: Plan) => AfterStepHook;
}

export function runBare(plans: readonly Plan[], options: BareOptions) {
  return scheduleRuns(plans, options, {
    reuse: () => undefined,
    run: (plan, { emit, signal }) => {
      const context = { ...options, emit, signal, settle: options.settleFor?.(plan) };
      return runWithRetries(plan, options.retries ?? 0, context, runPlan);
    },
  });
}
