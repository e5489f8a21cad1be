// `runbook run --read-only`: runs what is safe of each page on a target, and records the results without any output.
import { relative, resolve } from 'node:path';
import { Engine } from '../../../engine/engine.ts';
import { UserError } from '../../../errors.ts';
import { amendPageReport, amendRunReport } from '../../../incident/check/amend-report.ts';
import { judgeTogether, PageCheck } from '../../../incident/check/page-check.ts';
import { planCheck } from '../../../incident/check/plan-check.ts';
import { tellOwners } from '../../../incident/check/tell-owners.ts';
import type { RunEvent } from '../../../model/event.ts';
import { allSteps } from '../../../model/outline.ts';
import type { RunbookReport } from '../../../model/report.ts';
import { digestSteps } from '../../../page/digests.ts';
import { resolveTarget } from '../../../project/config/targets.ts';
import { type OpenedPages, openPages, tagsOf } from '../../../project/pages/open-pages.ts';
import { select, skipTagFilter, tagFilter } from '../../../project/pages/select.ts';
import { refusePages } from '../../../project/runs/prepare-runs.ts';
import { refuseUndeclared } from '../../../project/runs/refuse-runs.ts';
import { findRunbooks, planningOptions } from '../../../project/runs/select-runs.ts';
import { splitWrongPages, type WrongPage } from '../../../project/runs/wrong-pages.ts';
import { addToLocalChecks, localChecksFile } from '../../../results/files/local-checks.ts';
import { noteOwnOutputs } from '../../../results/files/own-outputs.ts';
import {
  chosenReporters,
  listReportFiles,
  prepareReports,
} from '../../../results/files/report-choices.ts';
import { reportRun } from '../../../results/files/report-run.ts';
import type { RecordedCheck } from '../../../results/record/format.ts';
import { describeRun } from '../../../run/describe-run.ts';
import { timestamp } from '../../../run/timestamp.ts';
import { createColors } from '../../../system/colors.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import { type Io, wantsColor } from '../../../system/io.ts';
import { isScheduledJob } from '../../../system/scheduled.ts';
import type { RunCommandOptions } from './action.ts';
import { type CheckedPage, formatCheckSummary, formatPage } from './check-text.ts';
import { refuseOtherOptions } from './other-options.ts';

const understood = [
  ...['readOnly', 'target', 'param', 'tag', 'skipTag', 'jobs', 'scheduled'],
  ...['config', 'json', 'report', 'reporter'],
];

export async function checkTarget(
  paths: readonly string[],
  options: RunCommandOptions,
  io: Io,
): Promise<number> {
  refuseOtherOptions(options, understood, 'does not apply to a check with `--read-only`');
  const all = await openPages(paths, options, io);
  const target = resolveTarget(options.target, all.settings.config);
  if (target === undefined)
    throw new UserError(
      '`--read-only` checks the pages on a real system, so it needs `--target`',
      '`runbook explain check-a-target` shows how to name one in the config',
    );
  const split = splitWrongPages(all);
  if (await refusePages(all, io, split !== undefined)) return exitCodes.usage;
  const { rest: opened = all, wrong = [] } = split ?? {};
  const { folder: root, config } = opened.settings;
  const planning = planningOptions(opened, options, { target, io });
  const supplied = { ...planning.supplied, ...config.targets?.[target.name]?.checkParameters };
  const checks = selectPages(opened, paths, options).map(
    ({ runbook }) => new PageCheck(planCheck(runbook, { ...planning, supplied })),
  );

  // The check has a text of its own, in place of the one that counts passed tests.
  const choices = chosenReporters(options, io).filter(
    ({ name, file }) => name !== 'pretty' || file !== undefined,
  );
  await prepareReports(choices, options, io);
  noteOwnOutputs(root, listReportFiles(choices, io.cwd));
  const output = choices.some(({ file }) => file === undefined) ? io.stderr : io.stdout;
  const paint = createColors(wantsColor(output, io.env));
  const startedAt = timestamp();
  const finished = new Map<PageCheck, CheckedPage>();
  const events = runChecks(checks, opened, options, io, async (check, page) => {
    finished.set(check, page);
    await output.write(formatPage(page, paint));
  });
  await reportRun(events, choices, io);
  if (io.signal.aborted) return exitCodes.interrupted;

  const pages = judgeTogether(
    checks.map(
      (check): CheckedPage =>
        finished.get(check) ?? { planned: check.planned, result: 'ran', ran: 0, unproved: [] },
    ),
  );
  await output.write(formatCheckSummary(pages, { target: target.name, wrong }));
  const place = { root, cwd: io.cwd, target: target.name, startedAt };
  await keepChecks(
    pages.map((page) => summarizeCheck(page, place)),
    root,
    io,
  );
  if (options.scheduled || isScheduledJob(io.env))
    await tellOwners(listJudged(pages, wrong), opened.settings, target.name, io);
  return chooseExitCode(pages, wrong.length > 0);
}

/** While the target has a problem, only a missing command or a mistake says something against a page. */
function listJudged(pages: readonly CheckedPage[], wrong: readonly WrongPage[]) {
  const isUnwell = pages.some(({ result }) => result === 'unwell');
  return [
    ...pages
      .filter(({ result }) => !isUnwell || result === 'ran' || result === 'failed')
      .flatMap((page) => (page.report ? amendPageReport(page.report, page) : [])),
    ...wrong.map(({ plan }) => ({ ...describeRun(plan), outcome: 'error' as const, steps: [] })),
  ];
}

function selectPages(opened: OpenedPages, paths: readonly string[], options: RunCommandOptions) {
  const pages = findRunbooks(opened, paths);
  refuseUndeclared(pages, options, true);
  const { tag, skipTag } = options;
  const filters = [
    ...(tag ? [tagFilter(tag, pages, tagsOf)] : []),
    ...(skipTag ? [skipTagFilter(skipTag, pages, tagsOf)] : []),
  ];
  return select(pages, filters, 'page').filter(({ runbook }) => allSteps(runbook).length > 0);
}

/** Runs the checks that have a step, and calls `onFinished` as each ends. Only then are the verdicts of its steps known. */
async function* runChecks(
  checks: readonly PageCheck[],
  opened: OpenedPages,
  { jobs = 1 }: RunCommandOptions,
  io: Io,
  onFinished: (check: PageCheck, page: CheckedPage) => Promise<void>,
): AsyncIterable<RunEvent> {
  const runs = checks
    .map(({ planned: { plan }, gate, settle }) => ({
      plan,
      lead: { kind: 'diagnosis', gate, settle } as const,
    }))
    .filter(({ plan }) => plan.phases.length > 0);
  await using engine = new Engine({ opened, plans: runs.map(({ plan }) => plan), io });
  const amended = new Map<string, RunbookReport>();
  for await (const event of engine.runAll(runs, { jobs })) {
    if (event.kind === 'runbook-finished' && !io.signal.aborted) {
      const { report } = event;
      const check = checks.find(({ planned }) => planned.plan.runbook.file === report.file);
      if (check === undefined) throw new Error(`\`${report.file}\` is not part of the check`);
      const finding = check.conclude(report);
      await onFinished(check, { ...finding, planned: check.planned, report });
      const judged = amendPageReport(report, finding);
      amended.set(report.file, judged);
      yield* judged.steps.map((step) => ({ kind: 'step-finished', report: step }) as const);
      yield { ...event, report: judged };
    } else if (event.kind === 'run-finished') {
      const runbooks = event.report.runbooks.map((each) => amended.get(each.file) ?? each);
      yield { ...event, report: amendRunReport(event.report, runbooks) };
    } else if (event.kind !== 'step-finished' && event.kind !== 'step-revised') yield event;
  }
}

function summarizeCheck(
  { planned: { plan, lacking }, result, step, ran, unproved }: CheckedPage,
  { root, cwd, target, startedAt }: Record<'root' | 'cwd' | 'target' | 'startedAt', string>,
): RecordedCheck {
  return {
    checked: relative(root, resolve(cwd, plan.runbook.file)),
    target,
    result,
    step: step?.id,
    steps: allSteps(plan.runbook).length,
    ran,
    unproved: unproved.length,
    lacking: lacking.length > 0 ? lacking.map(({ name }) => name) : undefined,
    startedAt,
    digest: plan.runbook.digest ?? digestSteps(plan.runbook),
  };
}

/** An operator may check pages in a folder that they cannot write to. The verdict stands all the same. */
async function keepChecks(checks: readonly RecordedCheck[], root: string, io: Io): Promise<void> {
  try {
    await addToLocalChecks(root, checks);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    await io.stderr.write(
      `note: \`${localChecksFile}\` could not be written (${code}), so the record lacks this check\n`,
    );
  }
}

function chooseExitCode(pages: readonly CheckedPage[], hasWrongPage: boolean): number {
  const results = new Set(pages.map(({ result }) => result));
  if (results.has('failed') || results.has('differs')) return exitCodes.fail;
  if (results.has('unwell')) return exitCodes.handOver;
  if (results.has('unclear') || pages.every(({ ran }) => ran === 0)) return exitCodes.error;
  return hasWrongPage ? exitCodes.usage : exitCodes.pass;
}
