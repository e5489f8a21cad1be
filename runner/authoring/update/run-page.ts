// Runs one page and passes the result of every step to a hook.
import type { Engine } from '../../engine/engine.ts';
import { isImported } from '../../model/imported.ts';
import type { Plan } from '../../model/plan.ts';
import { type RunbookReport, waitsForPerson } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import { isJudgedBeforeCommit } from '../../model/transaction.ts';
import { hasOwnTrouble } from '../../results/report/name.ts';
import type { AfterStepHook } from '../../run/after-step.ts';
import type { StepVeto } from '../../run/context.ts';
import type { HeldBack } from '../../run/stop-rule.ts';

export interface PageRuns {
  readonly reports: readonly RunbookReport[];
  /** The reason why the results cannot be used. */
  readonly refusal?: string;
  /** Whether the refusal is a failure, such as a check that did not hold above a change. Absent: there is no verdict. */
  readonly isHeldBack?: boolean;
}

/** Runs the plans one after the other, and stops at the first error. */
export async function runPage(
  plans: readonly Plan[],
  context: {
    readonly engine: Engine;
    readonly signal: AbortSignal;
    readonly gate?: StepVeto | undefined;
    /** The step whose new output the user has accepted with `--step`. */
    readonly accepted?: string | undefined;
  },
  settle: AfterStepHook,
): Promise<PageRuns> {
  const { engine, signal, gate } = context;
  const reports: RunbookReport[] = [];
  for (const plan of plans) {
    /** The steps that did not hold, with their files. */
    const failedChecks = new Map<Step, string>();
    const { report, heldBack } = await engine.run(plan, {
      kind: 'nobody',
      gate,
      settle: (tried) => {
        if (tried.verdict.outcome !== 'pass') failedChecks.set(tried.step, tried.phase.file);
        return settle(tried);
      },
    });
    reports.push(report);
    const refusal = signal.aborted ? 'Interrupted' : refusalOf(report);
    if (refusal !== undefined) return { reports, refusal };
    const stop =
      explainRollback(plan, failedChecks, context.accepted) ??
      explainStop(report, plan, failedChecks, heldBack);
    if (stop !== undefined) return { reports, refusal: stop, isHeldBack: true };
  }
  return { reports };
}

/** Such a run goes on where a test would have ended, so only its failures count for the record. */
export function planUpdate(plan: Plan): Plan {
  return { ...withoutDefaultRisks(plan), variant: 'trial' };
}

/**
 * Returns the plan in which the `risk=unknown` of an imported page counts as no stated risk, unless it runs on a target.
 * As on other pages, a stale sample then holds back only the steps that are stated or known to change something.
 */
function withoutDefaultRisks(plan: Plan): Plan {
  if (plan.target !== undefined || !isImported(plan.runbook)) return plan;
  const reset = (step: Step): Step =>
    step.risk === 'unknown' ? { ...step, risk: 'unclassed' } : step;
  return {
    ...plan,
    phases: plan.phases.map((phase) => ({ ...phase, steps: phase.steps.map(reset) })),
  };
}

/** If the fixture failed or a step has no verdict, the run does not tell anything about the page. */
function refusalOf(report: RunbookReport): string | undefined {
  const { outcome, reason, steps } = report;
  const bad = steps.find((step) => step.outcome === 'error');
  if (bad !== undefined) {
    return `Step \`${bad.id}\` (${bad.file}:${bad.line}): ${bad.reason ?? 'no verdict'}`;
  }
  return outcome === 'error' && !waitsForPerson(report)
    ? (reason ?? 'Nothing was executed')
    : undefined;
}

const onFixture = '; on a fixture, the run would go on';

/** The sample of an SQL change limits what it may do, so it stays unless a fixture has taken the change. */
function explainRollback(
  plan: Plan,
  failedChecks: ReadonlyMap<Step, string>,
  accepted: string | undefined,
): string | undefined {
  const [step, file] = [...failedChecks].find(([each]) => isJudgedBeforeCommit(each)) ?? [];
  if (step === undefined || plan.fixture !== undefined || step.id === accepted) return undefined;
  return `Step \`${step.id}\` (${file}:${step.span.line}) failed, and the run has ended there; if its new output is right, ${advise(plan, step, file)}${onFixture}`;
}

function advise(plan: Plan, step: Step, file: string | undefined): string {
  const isOnPath = file === plan.runbook.file && step.remedy === undefined;
  return isOnPath ? `take it with \`--step ${step.id}\`` : 'correct the sample yourself';
}

/** The sample of a check stays too: it may be the guard of a change, and would let the next run through. */
function explainStop(
  report: RunbookReport,
  plan: Plan,
  failedChecks: ReadonlyMap<Step, string>,
  heldBack: HeldBack | undefined,
): string | undefined {
  const check = heldBack?.check ?? [...failedChecks.keys()][0];
  const isGuard = heldBack !== undefined || (waitsForPerson(report) && plan.fixture === undefined);
  if (check !== undefined && isGuard) {
    const file = failedChecks.get(check) ?? plan.runbook.file;
    const below = heldBack
      ? `so the change \`${heldBack.change.id}\` below it was not run`
      : 'and a person takes over below it';
    const advice = advise(plan, check, file);
    return `Step \`${check.id}\` (${file}:${check.span.line}) failed, ${below}; if its new output is right, ${advice}${heldBack ? onFixture : ''}`;
  }
  // No sample makes a remedy help, or a page escalate.
  if (report.outcome !== 'fail' || !hasOwnTrouble(report)) return undefined;
  return [report.scenario?.file, report.reason].filter(Boolean).join(': ');
}
