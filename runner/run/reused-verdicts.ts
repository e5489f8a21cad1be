// Reports a run that is not executed, because it passed before and nothing that it depends on has changed.
import { maskPlan, maskRunbookReport } from '../mask/mask-report.ts';
import type { RunEvent } from '../model/event.ts';
import type { Plan, PlannedPhase } from '../model/plan.ts';
import { compareWithRecord, type RecordedEnd } from '../model/recorded-end.ts';
import type { RunbookReport, StepReport } from '../model/report.ts';
import { routedSteps } from '../model/route.ts';
import { isAuditCheck } from './audited.ts';
import { describeRun } from './describe-run.ts';
import { estimateOfRun } from './estimate.ts';
import { describeStep, reportRow } from './step-report.ts';
import { RunValues } from './values/values.ts';

interface ReusableRuns {
  /** Returns the report of an earlier run that still holds, if the caller wants to reuse verdicts. */
  readonly findPass: (plan: Plan) => RunbookReport | undefined;
  readonly listEnds: (plan: Plan) => readonly RecordedEnd[];
}

interface ReuseOptions {
  readonly record: ReusableRuns | undefined;
  readonly env: Readonly<Record<string, string>>;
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
  { record, env }: ReuseOptions,
  emit: (event: RunEvent) => void,
): RunbookReport | undefined {
  const kept = record?.findPass(plan);
  if (kept === undefined || !isReusable(kept)) return undefined;
  // The record may have got a better end since.
  if (compareWithRecord(kept, record?.listEnds(plan) ?? []).outcome !== 'pass') return undefined;
  const steps = kept.steps.flatMap((step) => refreshed(step, plan) ?? []);
  if (steps.length !== kept.steps.length) return undefined;
  const { handOver, estimate: _, unmarkedBlocks: __, ...unplaced } = kept;
  const estimate = estimateOfRun(plan, kept.outcome, steps);
  const { masker } = new RunValues(plan, env);
  const at =
    handOver && steps.findLast(({ file, id }) => file === handOver.file && id === handOver.step);
  const unmasked: RunbookReport = {
    reused: true,
    ...unplaced,
    ...describeRun(plan, steps, kept.scenario),
    steps,
    ...(handOver &&
      at && {
        handOver: { ...handOver, line: at.line, reason: at.row?.action ?? handOver.reason },
      }),
    ...(estimate && { estimate }),
  };
  const report = maskRunbookReport(unmasked, masker);
  emit({ kind: 'runbook-started', plan: maskPlan(plan, masker) });
  emit({ kind: 'runbook-finished', report });
  return report;
}

/** Undefined if the plan has no such step. The audit's checks are on no page, so they have no line that could move. */
function refreshed(kept: StepReport, { phases, route, scenario }: Plan): StepReport | undefined {
  const others: readonly PlannedPhase[] = [
    ...routedSteps(route).map((part) => ({ ...part, kind: 'steps' as const })),
    { kind: 'stand-in', file: scenario?.file ?? '', steps: scenario?.standIn ?? [] },
  ];
  for (const phase of [...phases, ...others]) {
    const isSame = phase.kind === kept.phase && phase.file === kept.file;
    if (!isSame) continue;
    const withUndos = phase.steps.flatMap((each) => (each.undo ? [each, each.undo] : [each]));
    const step = withUndos.find(({ id }) => id === kept.id);
    if (step) return { ...kept, ...describeStep(phase, step), ...reportRow(step, kept.row?.index) };
  }
  return isAuditCheck(kept) ? kept : undefined;
}
