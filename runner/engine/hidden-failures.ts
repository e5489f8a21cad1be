// Remembers the failed steps that a hook has let pass, as `update` does when it replaces a sample. The report then says
// that they have passed, but the record must not.
import type { RunbookReport, StepReport } from '../model/report.ts';
import { stepKey } from '../model/route.ts';
import type { AfterStepHook } from '../run/after-step.ts';

export class HiddenFailures {
  readonly #keys = new Set<string>();

  watch(settle: AfterStepHook): AfterStepHook {
    return async (tried) => {
      const result = await settle(tried);
      if (tried.verdict.outcome === 'fail' && result.verdict.outcome === 'pass')
        this.#keys.add(stepKey(tried.phase.file, tried.step));
      return result;
    };
  }

  reveal(report: RunbookReport): RunbookReport {
    const hasFailed = (step: StepReport): boolean => this.#keys.has(stepKey(step.file, step));
    if (!report.steps.some(hasFailed)) return report;
    const steps = report.steps.map((step) =>
      hasFailed(step) ? { ...step, outcome: 'fail' as const } : step,
    );
    return { ...report, outcome: 'fail', steps };
  }
}
