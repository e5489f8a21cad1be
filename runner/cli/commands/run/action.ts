// `runbook run`: parses and checks all pages, then runs them and reports the events.

import { Engine } from '../../../engine/engine.ts';
import { UserError } from '../../../errors.ts';
import type { RunReport } from '../../../model/report.ts';
import { recordsOutput } from '../../../project/config/runbook-config.ts';
import { localTarget } from '../../../project/config/targets.ts';
import type { OpenedRecord } from '../../../project/results/open-record.ts';
import type { ChosenRuns } from '../../../project/runs/changed.ts';
import {
  type PreparedRuns,
  type PrepareOptions,
  prepareRuns,
} from '../../../project/runs/prepare-runs.ts';
import { keepLastRun, planKey, readDurations } from '../../../results/files/last-run.ts';
import { noteOwnOutputs } from '../../../results/files/own-outputs.ts';
import { acceptWorseEnds } from '../../../results/files/recorded-ends.ts';
import {
  chosenReporters,
  listReportFiles,
  prepareReports,
  type ReportingOptions,
} from '../../../results/files/report-choices.ts';
import { reportRun } from '../../../results/files/report-run.ts';
import type { ReporterChoice } from '../../../results/files/reporter-option.ts';
import type { JudgedTest } from '../../../results/record/judge.ts';
import { exitCodes, judgeRun } from '../../../system/exit-code.ts';
import { type Io, isLive } from '../../../system/io.ts';
import { isScheduledJob } from '../../../system/scheduled.ts';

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
  readonly readOnly?: boolean;
  readonly scheduled?: boolean;
  /** The commit or branch since which changes count. */
  readonly changed?: string;
  /** In milliseconds. */
  readonly budget?: number;
  /** In milliseconds. */
  readonly sample?: number;
}

export async function runCommand(
  paths: readonly string[],
  options: RunCommandOptions,
  io: Io,
): Promise<number> {
  const choices = chosenReporters(options, io);
  const prepared = await prepareRuns(paths, settleOptions(options), io, () =>
    prepareReports(choices, options, io),
  );
  if (typeof prepared === 'number') return prepared;
  if ((options.retry ?? 0) > 0 && prepared.plans.some(({ isLive: live }) => live))
    await io.stderr.write('note: on a target, `--retry` repeats no run that has begun a change\n');
  const { settings } = prepared.opened;
  const { acceptEnds } = options;
  if (acceptEnds && settings.config.record === undefined)
    throw new UserError(
      '`--accept-ends` writes to a record, and the config names none',
      'set `record` to the file that `runbook record` writes',
    );
  noteOwnOutputs(settings.folder, listReportFiles(choices, io.cwd));
  const report = await chooseAndRun(prepared, choices, options, io);
  if (acceptEnds && prepared.plans.every(({ target }) => target === undefined))
    await acceptEndsOf(report, prepared, io);
  await announce(report, prepared, options, io);
  // `--failed` uses the last run of whole pages.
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

/** A live run has told the chat itself, and a part of a page says nothing about the whole. */
async function announce(
  report: RunReport,
  { opened }: PreparedRuns,
  { scheduled, step }: RunCommandOptions,
  io: Io,
): Promise<void> {
  const isWholeTest = report.target === undefined && step === undefined && !io.signal.aborted;
  if (!isWholeTest || !(scheduled || isScheduledJob(io.env))) return;
  const { tellOwners } = await import('../../../incident/check/tell-owners.ts');
  await tellOwners(report.runbooks, opened.settings, undefined, io);
}

async function chooseAndRun(
  prepared: PreparedRuns,
  choices: readonly ReporterChoice[],
  options: RunCommandOptions,
  io: Io,
): Promise<RunReport> {
  await using engine = new Engine({ ...prepared, options, io });
  const record = await engine.openRecord();
  const { reused = [], ...chosen } = await choosePlans(prepared, record, options, io);
  await record?.reuse(reused);
  return await runPlans({ ...prepared, ...chosen }, engine, choices, options, io);
}

function settleOptions(options: RunCommandOptions): PrepareOptions {
  const { changed, budget, sample, step, target = localTarget } = options;
  if (options.acceptEnds && step !== undefined)
    throw new UserError('`--accept-ends` needs whole runs', 'leave out `--step`');
  if (changed === undefined) {
    if ((budget ?? sample) !== undefined)
      throw new UserError(
        `\`--${budget === undefined ? 'sample' : 'budget'}\` needs \`--changed\``,
        'add `--changed HEAD`, or name another commit',
      );
    return { ...options, keepsOthers: true };
  }
  if (budget !== undefined && sample !== undefined)
    throw new UserError('`--budget` and `--sample` both limit the time', 'leave out one of them');
  if (step !== undefined)
    throw new UserError('`--changed` chooses whole runs', 'leave out `--step`');
  if (target !== localTarget)
    throw new UserError('`--changed` chooses among tests, not on a target', 'leave out `--target`');
  // A default target does not apply.
  return { ...options, target };
}

/** `reused` are the tests that are reported, but not executed if they hold. */
async function choosePlans(
  { opened }: PreparedRuns,
  record: OpenedRecord | undefined,
  { changed, reuse, fresh, step, ...options }: RunCommandOptions,
  io: Io,
): Promise<Partial<ChosenRuns> & { readonly reused?: readonly JudgedTest[] }> {
  if (record === undefined) {
    if (reuse) await io.stderr.write('note: on a target, no verdict is reused\n');
    return {};
  }
  if (changed !== undefined) {
    const { chooseChanged } = await import('../../../project/runs/changed.ts');
    return chooseChanged(record.judge(), opened, { ...options, changed }, io);
  }
  const reuses = (reuse ?? opened.settings.config.reuse) && !fresh && step === undefined;
  return reuses ? { reused: record.judge() } : {};
}

async function acceptEndsOf(report: RunReport, { opened }: PreparedRuns, io: Io): Promise<void> {
  const { config, folder: root } = opened.settings;
  const place = { root, cwd: io.cwd, keepsOutput: recordsOutput(config) };
  const accepted = await acceptWorseEnds(config.record ?? '', report, place);
  const lines = accepted.length > 0 ? accepted : ['No end is worse than the recorded one.'];
  await io.stderr.write(`${lines.join('\n')}\n`);
}

async function runPlans(
  { plans, wrong, gate, required, costOf, conclude }: PreparedRuns & Partial<ChosenRuns>,
  engine: Engine,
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
    ? new (await import('../../../engine/keep/keeper.ts')).Keeper(retry)
    : undefined;
  const deferTeardown = keeper?.deferTeardown;
  const lead = { kind: 'nobody', gate, retries: retry, keepGoing, deferTeardown } as const;
  const runs = plans.map((plan) => ({ plan, lead }));
  const events = engine.runAll(runs, {
    wrong,
    ...(jobs !== undefined && { jobs }),
    ...(bail !== undefined && { bail }),
    ...(shard !== undefined && { shard }),
    ...(isWatched && { progressEveryMs: 1_000 }),
    budgetMs: options.budget ?? options.sample,
    required,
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
