// `runbook record`: adds the runs of a report to the record, if they are whole tests of the pages as they are now.

import { relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { hasFinished, type RunbookReport } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import { loadConfig } from '../../project/config/config.ts';
import { recordsOutput } from '../../project/config/runbook-config.ts';
import { localTarget } from '../../project/config/targets.ts';
import { planKey, runKey } from '../../project/results/last-run.ts';
import { readReportFile } from '../../project/results/read-report.ts';
import { addToRecord } from '../../project/results/records.ts';
import { prepareRuns } from '../../project/runs/prepare-runs.ts';
import { formatRecord, isRecordedPass, type RecordedRun } from '../../record/format.ts';
import { summarizeRuns } from '../../record/summarize.ts';
import { count } from '../../report/format-time.ts';
import { exitCodes } from '../../system/exit-code.ts';
import type { Io } from '../../system/io.ts';
import { prepareReport, writeReport } from '../../system/write-report.ts';

export interface RecordOptions {
  readonly out: string;
  readonly scenario?: string;
  readonly json?: boolean;
  readonly config?: string;
}

export async function recordCommand(
  file: string,
  { out, scenario, json, ...options }: RecordOptions,
  io: Io,
): Promise<number> {
  const report = await readReportFile(file, io.cwd);
  const { config, folder: root } = await loadConfig(options.config, io.cwd);
  if (report.target !== undefined)
    throw new UserError(
      `\`${file}\` is a report of the target \`${report.target}\`, not of a test`,
      'run the pages with `--target local`',
    );
  const folders = config.site ? [config.site.folder] : (config.pages ?? ['.']);
  const pages = folders.map((folder) => relative(io.cwd, resolve(root, folder)) || '.');
  const prepared = await prepareRuns(
    scenario === undefined ? pages : [scenario],
    { ...options, target: localTarget, keepsOthers: true },
    io,
  );
  if (typeof prepared === 'number') return prepared;
  const plans = new Map(prepared.plans.map((plan) => [planKey(plan, io.cwd), plan]));
  const runbooks = report.runbooks.filter(
    (run) => hasFinished(run) && (scenario === undefined || plans.has(runKey(run, io.cwd))),
  );
  if (runbooks.length === 0)
    throw new UserError(
      `\`${file}\` has no finished run to record`,
      `run \`${scenario ?? pages.join(' ')}\` first`,
    );
  for (const run of runbooks) requireWhole(file, run, plans.get(runKey(run, io.cwd)));
  const place = { root, cwd: io.cwd, env: io.env, keepsOutput: recordsOutput(config) };
  const added = summarizeRuns({ ...report, runbooks }, place);
  const edited = added
    .flatMap((run) => Object.entries(run.pages))
    .find(([, { digest }]) => digest === '');
  if (edited !== undefined) throw describeEdited(edited[0]);
  const path = resolve(io.cwd, out);
  const runs = scenario === undefined ? addToRecord(path, added, root) : writeDemo(path, added);
  const passed = added.filter(isRecordedPass).length;
  const others =
    runs.length > added.length
      ? `, beside ${count(runs.length - added.length, 'earlier run')}`
      : '';
  const summary = `Recorded ${count(added.length, 'run')} (${passed} passed) in ${out}${others}. Commit it to publish them.`;
  const document = { schema: 1, file: out, runs: added.length, passed, total: runs.length };
  await io.stdout.write(`${json ? JSON.stringify(document) : summary}\n`);
  return exitCodes.pass;
}

/** `plan` is undefined for a run that this system could not repeat, such as one that needs a cluster. */
function requireWhole(file: string, run: RunbookReport, plan: Plan | undefined): void {
  if (plan === undefined) return;
  const today = { ...plan.route?.pages, [plan.runbook.file]: plan.runbook };
  const edited = Object.entries(run.digests ?? {}).find(
    ([page, digest]) => digest !== (today[page]?.digest ?? digest),
  );
  if (edited !== undefined) throw describeEdited(edited[0]);
  const step = findUnvisited(plan, run);
  if (step !== undefined)
    throw new UserError(
      `\`${file}\` is not a whole run: step \`${step.id}\` of \`${plan.runbook.file}\` was not part of it`,
      'run the page again, without `--step`',
    );
}

function describeEdited(page: string): UserError {
  return new UserError(
    `\`${page}\` has changed since the run`,
    'run it again, and record that run',
  );
}

/** A whole run reports each step of the main path, or says why it was left out. Loops and tabs depend on values. */
function findUnvisited(plan: Plan, run: RunbookReport): Step | undefined {
  const told = new Set([
    ...run.steps.map(({ id }) => id),
    ...(run.leftOut ?? []).flatMap(({ steps }) => steps),
  ]);
  const main = plan.phases.flatMap(({ kind, steps }) => (kind === 'steps' ? steps : []));
  const isEdited = run.digests === undefined && run.sha256 !== plan.runbook.sha256;
  return isEdited ? undefined : main.find(({ id, each }) => each === undefined && !told.has(id));
}

/** A demo is shown and never judged, so it needs no trace. It replaces what the file had. */
function writeDemo(path: string, runs: readonly RecordedRun[]): readonly RecordedRun[] {
  prepareReport(path, '--out');
  writeReport(path, formatRecord(runs.map((run) => ({ ...run, trace: undefined }))));
  return runs;
}
