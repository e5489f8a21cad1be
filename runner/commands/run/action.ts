// `runbook run`: parses and checks all pages, then runs them and reports the events.

import { UserError } from '../../errors.ts';
import type { RunReport } from '../../model/report.ts';
import { localTarget } from '../../project/config/targets.ts';
import { forgetFailures } from '../../project/results/forget-passes.ts';
import { keepLastRun, planKey, readDurations } from '../../project/results/last-run.ts';
import type { OpenedVerdicts } from '../../project/results/open-verdicts.ts';
import {
  chosenReporters,
  prepareReports,
  type ReportingOptions,
} from '../../project/results/report-choices.ts';
import { reportRun } from '../../project/results/report-run.ts';
import type { ReporterChoice } from '../../project/results/reporter-option.ts';
import {
  type PreparedRuns,
  type PrepareOptions,
  prepareRuns,
} from '../../project/runs/prepare-runs.ts';
import type { VerdictStore } from '../../run/reused-verdicts.ts';
import { type RunOptions, runRunbooks } from '../../run/run.ts';
import { describeEnvironment } from '../../system/environment.ts';
import { exitCodes, judgeRun } from '../../system/exit-code.ts';
import { type Io, isLive } from '../../system/io.ts';
import type { ChosenRuns } from './changed.ts';
import { chooseTracing, openRecord } from './open-record.ts';

export interface RunCommandOptions extends PrepareOptions, ReportingOptions {
  /** Default 1. */
  readonly jobs?: number | 'auto';
  /** Default 0. */
  readonly retry?: number;
  readonly failOnFlaky?: boolean;
  readonly bail?: boolean;
  readonly keepGoing?: boolean;
  readonly keep?: boolean;
  readonly reuse?: boolean;
  readonly fresh?: boolean;
  readonly acceptEnds?: boolean;
  /** The commit or branch since which changes count. */
  readonly changed?: string;
  /** In milliseconds. */
  readonly budget?: number;
}

export async function runCommand(
  paths: readonly string[],
  options: RunCommandOptions,
  io: Io,
): Promise<number> {
  const choices = chosenReporters(options, io);
  const prepared = await prepareChosenRuns(paths, options, io, () =>
    prepareReports(choices, options, io),
  );
  if (typeof prepared === 'number') return prepared;
  if ((options.retry ?? 0) > 0 && prepared.plans.some(({ isLive: live }) => live))
    await io.stderr.write('note: on a target, `--retry` repeats no run that has begun a change\n');
  const record = await openRecord(prepared, options, io);
  const verdicts = await verdictsFor(prepared, options, io);
  const { recordedEndsOf } = record;
  const report = await runPlans({ ...prepared, verdicts, recordedEndsOf }, choices, options, io);
  await record.close?.(report);
  await verdicts?.close();
  await forgetFailures(report.runbooks, prepared.opened, io);
  // A partial run is not recorded: `--failed` uses the last run of whole pages.
  if (options.step === undefined) await keepLastRun(report, io);
  if (report.outcome === 'skip' && report.totals.runbooks === 0 && !report.changed) {
    await io.stderr.write('This shard has no runbooks\n');
    return exitCodes.pass;
  }
  const { code, reason } = judgeRun(report, options, io.signal.aborted);
  if (reason !== undefined) await io.stderr.write(`${reason}\n`);
  // Everything else holds: what is wrong are pages, not the system.
  const isOnlyPages = prepared.wrong.length > 0 && report.totals.errored === 0;
  return code === exitCodes.error && isOnlyPages ? exitCodes.usage : code;
}

type ChosenPlans = PreparedRuns & Partial<Pick<ChosenRuns, 'mayReuse' | 'costOf' | 'conclude'>>;

async function prepareChosenRuns(
  paths: readonly string[],
  options: RunCommandOptions,
  io: Io,
  before: () => Promise<void>,
): Promise<ChosenPlans | number> {
  const { changed, shard: _, ...unsharded } = options;
  if (changed === undefined) {
    if (options.budget !== undefined)
      throw new UserError(
        '`--budget` needs `--changed`',
        'add `--changed HEAD`, or name another commit',
      );
    return prepareRuns(paths, { ...options, keepsOthers: true }, io, before);
  }
  if (options.step !== undefined)
    throw new UserError('`--changed` chooses whole runs', 'leave out `--step`');
  // Affected steps are found in tests, so a default target does not apply.
  const { target = localTarget } = options;
  if (target !== localTarget)
    throw new UserError('`--changed` chooses among tests, not on a target', 'leave out `--target`');
  const prepared = await prepareRuns(paths, { ...unsharded, target }, io, before);
  if (typeof prepared === 'number') return prepared;
  const { chooseChanged } = await import('./changed.ts');
  return { ...prepared, ...(await chooseChanged(prepared, { ...options, changed }, io)) };
}

async function verdictsFor(
  prepared: ChosenPlans,
  { reuse = false, fresh = false }: RunCommandOptions,
  io: Io,
): Promise<OpenedVerdicts | undefined> {
  if (prepared.plans.some(({ target }) => target !== undefined)) {
    if (reuse) await io.stderr.write('note: on a target, no verdict is reused\n');
    return undefined;
  }
  if (!reuse && prepared.opened.settings.config.reuse !== true) return undefined;
  const { openVerdicts } = await import('../../project/results/open-verdicts.ts');
  return openVerdicts(prepared, fresh || prepared.mayReuse === false, io);
}

async function runPlans(
  {
    plans,
    wrong,
    env,
    verdicts,
    gate,
    opened,
    recordedEndsOf,
    costOf,
    conclude,
  }: ChosenPlans &
    Pick<RunOptions, 'recordedEndsOf'> & { readonly verdicts: VerdictStore | undefined },
  choices: readonly ReporterChoice[],
  options: RunCommandOptions,
  io: Io,
): Promise<RunReport> {
  const { jobs, retry, bail, keepGoing, shard, report } = options;
  const isWatched = isLive(io.stdout, io.env) && choices.some(({ file }) => file === undefined);
  // Reading a report takes longer than a short page. Only the order of parallel runs and the progress line need it.
  const isScheduled = plans.length > 1 && (isWatched || (jobs ?? 1) !== 1);
  const durations = isScheduled ? await readDurations(report, io) : undefined;
  const keeper = options.keep
    ? new (await import('../../keep/keeper.ts')).Keeper(retry)
    : undefined;
  const events = runRunbooks(plans, {
    env,
    wrong,
    signal: io.signal,
    environment: describeEnvironment(io),
    ...(jobs !== undefined && { jobs }),
    ...(retry !== undefined && { retries: retry }),
    ...(bail !== undefined && { bail }),
    ...(keepGoing !== undefined && { keepGoing }),
    ...(shard !== undefined && { shard }),
    ...(verdicts !== undefined && { verdicts }),
    ...(isWatched && { progressEveryMs: 1_000 }),
    gate,
    recordedEndsOf,
    deferTeardown: keeper?.deferTeardown,
    keepsExamples: opened.settings.config.site?.examples === true,
    tracing: chooseTracing(opened.settings.config),
    budgetMs: options.budget,
    concludeChanges: conclude,
    durationOf: (plan) => durations?.get(planKey(plan, io.cwd)) ?? costOf?.(plan),
  });
  let ended: RunReport | undefined;
  try {
    ended = await reportRun(events, choices, io);
    return ended;
  } finally {
    if (keeper)
      await io.stderr.write(
        keeper.summarize(ended?.outcome === 'fail' || ended?.outcome === 'error'),
      );
  }
}
