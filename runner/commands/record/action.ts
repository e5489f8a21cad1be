// `runbook record`: writes the record, if the report is of a whole test run of the pages as they are now.
import { relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { hasFinished, type RunbookReport } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import { loadConfig } from '../../project/config/config.ts';
import { localTarget } from '../../project/config/targets.ts';
import { planKey, runKey } from '../../project/results/last-run.ts';
import { readReportFile } from '../../project/results/read-report.ts';
import { prepareRuns } from '../../project/runs/prepare-runs.ts';
import { formatRecord } from '../../record/format.ts';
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

const runAgain = 'run all pages again; with `--reuse`, what has passed is not repeated';

export async function recordCommand(
  file: string,
  { out, scenario, json, ...options }: RecordOptions,
  io: Io,
): Promise<number> {
  const report = await readReportFile(file, io.cwd);
  const { config, folder: root } = await loadConfig(options.config, io.cwd);
  if (config.site === undefined)
    throw new UserError('A record is for a site, and the config has none', 'set `site.folder`');
  if (report.target !== undefined)
    throw new UserError(
      `\`${file}\` is a report of the target \`${report.target}\`, not of a test`,
      'run the pages with `--target local`',
    );
  const pages = relative(io.cwd, resolve(root, config.site.folder)) || '.';
  const prepared = await prepareRuns(
    [scenario ?? pages],
    { ...options, target: localTarget, keepsOthers: true },
    io,
  );
  if (typeof prepared === 'number') return prepared;
  const planned = new Set(prepared.plans.map((plan) => planKey(plan, io.cwd)));
  const runbooks = report.runbooks.filter(
    (run) => hasFinished(run) && (scenario === undefined || planned.has(runKey(run, io.cwd))),
  );
  const finished = new Set(runbooks.map((run) => runKey(run, io.cwd)));
  const missing = prepared.plans.filter((plan) => !finished.has(planKey(plan, io.cwd)));
  if (missing[0] !== undefined)
    throw new UserError(
      `\`${file}\` is not a whole run: it lacks ${count(missing.length, 'verdict')}, such as that of \`${(missing[0].scenario ?? missing[0].runbook).file}\``,
      runAgain,
    );
  for (const plan of prepared.plans) {
    const run = runbooks.find((each) => runKey(each, io.cwd) === planKey(plan, io.cwd));
    const step = run && findUnvisited(plan, run);
    if (step !== undefined)
      throw new UserError(
        `\`${file}\` is not a whole run: step \`${step.id}\` of \`${plan.runbook.file}\` was not part of it`,
        'run all pages again, without `--step`',
      );
  }
  const runs = summarizeRuns({ ...report, runbooks }, { root, cwd: io.cwd, env: io.env });
  const edited = runs
    .flatMap((run) => Object.entries(run.pages))
    .find(([, { digest }]) => digest === '');
  if (edited !== undefined)
    throw new UserError(`\`${edited[0]}\` has changed since the run`, runAgain);
  writeRecord(resolve(io.cwd, out), formatRecord(runs));
  const passed = runs.filter(({ outcome }) => outcome === 'pass').length;
  const summary = `Recorded ${count(runs.length, 'run')} (${passed} passed) in ${out}. Commit it to publish them.`;
  await io.stdout.write(
    `${json ? JSON.stringify({ schema: 1, file: out, runs: runs.length, passed }) : summary}\n`,
  );
  return exitCodes.pass;
}

/** A whole run reports each step of the main path, or says why it was left out. Loops and tabs depend on values. */
function findUnvisited(plan: Plan, run: RunbookReport): Step | undefined {
  const told = new Set([
    ...run.steps.map(({ id }) => id),
    ...(run.leftOut ?? []).flatMap(({ steps }) => steps),
  ]);
  const main = plan.phases.flatMap(({ kind, steps }) => (kind === 'steps' ? steps : []));
  const isEdited = run.sha256 !== plan.runbook.sha256;
  return isEdited ? undefined : main.find(({ id, each }) => each === undefined && !told.has(id));
}

function writeRecord(path: string, text: string): void {
  prepareReport(path, '--out');
  writeReport(path, text);
}
