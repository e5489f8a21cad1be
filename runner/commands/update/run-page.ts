// Runs one page and passes the result of every step to a hook.
import type { Plan } from '../../model/plan.ts';
import type { RunbookReport, StepReport } from '../../model/report.ts';
import type { AfterStepHook } from '../../run/after-step.ts';
import { runPlan } from '../../run/run-plan.ts';
import type { HeldBack } from '../../run/stop-rule.ts';

export interface PageRuns {
  readonly reports: readonly RunbookReport[];
  /** The reason why the results cannot be used. */
  readonly refusal?: string;
  /** Whether the refusal is a check that did not hold above a change. Absent: there is no verdict. */
  readonly isHeldBack?: boolean;
}

/** Runs the plans one after the other, and stops at the first error. */
export async function runPage(
  plans: readonly Plan[],
  context: {
    readonly env: Readonly<Record<string, string>>;
    readonly signal: AbortSignal;
    readonly onStep: (report: StepReport) => void;
  },
  settle: AfterStepHook,
): Promise<PageRuns> {
  const reports: RunbookReport[] = [];
  for (const plan of plans) {
    const { report, heldBack } = await runPlan(plan, {
      env: context.env,
      signal: context.signal,
      emit: (event) => {
        if (event.kind === 'step-finished') context.onStep(event.report);
      },
      settle,
    });
    reports.push(report);
    const refusal = context.signal.aborted ? 'Interrupted' : refusalOf(report);
    if (refusal !== undefined) return { reports, refusal };
    if (heldBack !== undefined)
      return { reports, refusal: explain(heldBack, plan), isHeldBack: true };
  }
  return { reports };
}

/** If the fixture failed or a step has no verdict, the run does not tell anything about the page. */
function refusalOf({ outcome, reason, steps }: RunbookReport): string | undefined {
  const bad = steps.find((step) => step.outcome === 'error');
  if (bad !== undefined) {
    return `Step \`${bad.id}\` (${bad.file}:${bad.line}): ${bad.reason ?? 'no verdict'}`;
  }
  return outcome === 'error' ? (reason ?? 'Nothing was executed') : undefined;
}

/** The sample stays too: it may be the guard of the change, and would let the next run through. */
function explain({ check, change }: HeldBack, { runbook }: Plan): string {
  const place = `\`${check.id}\` (${runbook.file}:${check.span.line})`;
  return `Step ${place} did not hold, so the change \`${change.id}\` below it was not run; if its new output is right, take it with \`--step ${check.id}\``;
}
