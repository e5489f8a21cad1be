// Reports a run that is not executed, because it passed before and nothing that it depends on has changed.
import { maskPlan, maskRunbookReport } from '../mask/mask-report.ts';
import type { RunEvent } from '../model/event.ts';
import type { Plan } from '../model/plan.ts';
import type { RunbookReport } from '../model/report.ts';
import { estimateOfRun } from './estimate.ts';
import { describeStep } from './step-report.ts';
import { RunValues } from './values.ts';

export interface VerdictStore {
  readonly find: (plan: Plan) => RunbookReport | undefined;
  /** Undefined removes what is kept for the plan. */
  readonly keep: (plan: Plan, report: RunbookReport | undefined) => void;
}

/** A pass at the first try, with nothing to remark: a remark would name lines that may have moved since. */
export function isReusable({ outcome, flaky, reason, steps }: RunbookReport): boolean {
  const isClean = steps.every(
    (step) => step.warnings === undefined && (step.outcome === 'pass' || step.outcome === 'skip'),
  );
  return outcome === 'pass' && flaky === undefined && reason === undefined && isClean;
}

/** The kept report with the titles and lines that the page has now. Undefined, without events, if there is none. */
export function reuseVerdict(
  plan: Plan,
  { verdicts, env }: { readonly verdicts?: VerdictStore; readonly env: Record<string, string> },
  emit: (event: RunEvent) => void,
): RunbookReport | undefined {
  const kept = verdicts?.find(plan);
  if (kept === undefined || !isReusable(kept)) return undefined;
  const places = plan.phases.flatMap((phase) => phase.steps.map((s) => describeStep(phase, s)));
  if (places.length !== kept.steps.length) return undefined;
  if (places.some(({ id }, index) => id !== kept.steps[index]?.id)) return undefined;
  const steps = kept.steps.map((step, index) => ({ ...step, ...places[index] }));
  const { file, title, sha256, unmarkedBlocks } = plan.runbook;
  const { outcome, startedAt, durationMs, facts } = kept;
  const estimate = estimateOfRun(plan, outcome, steps);
  const { masker } = new RunValues(plan, env);
  const unmasked: RunbookReport = {
    ...{ file, title, sha256, outcome, reused: true, startedAt, durationMs, steps },
    ...(plan.branch !== undefined && { branch: plan.branch }),
    ...(unmarkedBlocks && { unmarkedBlocks }),
    ...(estimate && { estimate }),
    ...(facts && { facts }),
  };
  const report = maskRunbookReport(unmasked, masker);
  emit({ kind: 'runbook-started', plan: maskPlan(plan, masker) });
  emit({ kind: 'runbook-finished', report });
  return report;
}
