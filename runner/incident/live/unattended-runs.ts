// Makes a live run of each plan on a target that `run`, `update`, `vacuity` or `watch` executes.
import { isHostTrouble, isUserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import type { RunbookReport } from '../../model/report.ts';
import type { OpenedPages } from '../../project/pages/open-pages.ts';
import { safeLine } from '../../results/report/safe-lines.ts';
import type { PlanRunner, RunbookContext, RunbookResult } from '../../run/context.ts';
import { isBad } from '../../run/outcome.ts';
import { runPlan } from '../../run/run-plan.ts';
import { reportPlanNotRun } from '../../run/run-with-retries.ts';
import type { Io } from '../../system/io.ts';
import type { EarlyEnd } from './journal/recorder.ts';
import type { LiveOptions } from './live-request.ts';
import type { LiveEnd, LiveRun } from './live-run.ts';

/** Gives `work` the function that runs a plan. However `work` ends, this then says what each live run has left behind. */
export async function withLiveRuns<Result>(
  opened: OpenedPages,
  { config, rollback }: Pick<LiveOptions, 'config' | 'rollback'>,
  io: Io,
  work: (run: PlanRunner) => Promise<Result>,
): Promise<Result> {
  const options = { ...(config !== undefined && { config }), rollback: rollback === true };
  const told: string[] = [];
  const run: PlanRunner = async (plan, context) => {
    if (plan.target === undefined) return await runPlan(plan, context);
    // Tests never need this, and they must start quickly.
    const { LiveRun } = await import('./live-run.ts');
    let live: LiveRun;
    try {
      live = await LiveRun.begin({
        plan,
        opened,
        lead: 'nobody',
        place: plan.target.name,
        options,
        io,
      });
    } catch (error) {
      return reportRefusal(plan, context, error);
    }
    for (const text of live.listWarnings()) await io.stderr.write(`note: ${safeLine(text)}\n`);
    let end: LiveEnd = { how: 'interrupted' };
    try {
      const result = await runRecorded(plan, context, live);
      end = describeEnd(result.report, live.recorder.early, context.signal);
      return result;
    } finally {
      const lines = await live.end(end);
      if (lines.length > 0) told.push('', `Journal: ${safeLine(live.journal.path)}`, ...lines);
    }
  };
  try {
    return await work(run);
  } finally {
    if (told.length > 0) await io.stderr.write(`${told.join('\n')}\n`);
  }
}

function runRecorded(plan: Plan, context: RunbookContext, { recorder, variables }: LiveRun) {
  return runPlan(plan, {
    ...context,
    masker: variables.masker,
    recorder,
    onHalt: recorder.halt,
    emit(event) {
      if (event.kind === 'step-revised') recorder.revise(event.report);
      context.emit(event);
    },
  });
}

/** A page that is locked, or whose journal cannot be written, keeps only itself from running. */
function reportRefusal(plan: Plan, { emit }: RunbookContext, error: unknown): RunbookResult {
  if (!isUserError(error) && !isHostTrouble(error)) throw error;
  const reason = [error.message, isUserError(error) && error.hint].filter(Boolean).join('; ');
  const emitOthers: typeof emit = (event) => {
    if (event.kind !== 'runbook-finished') emit(event);
  };
  const report = reportPlanNotRun(plan, 'error', reason, emitOthers, 'The run has not begun');
  return { report, bash: '' };
}

function describeEnd(
  { steps, handOver, outcome }: RunbookReport,
  early: EarlyEnd | undefined,
  signal: AbortSignal,
): LiveEnd {
  const step = steps.find(isBad)?.id;
  if (signal.aborted) return { how: 'interrupted', step };
  if (early !== undefined) return { how: 'completed', early };
  // A person can go on at a step that is done by hand, or that needs their consent.
  if (handOver !== undefined) {
    const { step: at, reason } = handOver;
    return { how: 'quit', step: at, early: { kind: 'escalation', step: at, reason } };
  }
  return isBad({ outcome }) ? { how: 'failed', step } : { how: 'completed' };
}
