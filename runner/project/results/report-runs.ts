// Takes the runs of a report for the record, if they are whole tests of the pages as they are now.
import { relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { hasFinished, type RunbookReport } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import { planKey, runKey } from '../../results/files/last-run.ts';
import { readReportFile } from '../../results/files/read-report.ts';
import type { RecordedRun } from '../../results/record/format.ts';
import { readPageDigest } from '../../results/record/page-digest.ts';
import { summarizeRuns } from '../../results/record/summarize.ts';
import type { Io } from '../../system/io.ts';
import type { LoadedConfig } from '../config/config.ts';
import { recordsOutput } from '../config/runbook-config.ts';
import { localTarget } from '../config/targets.ts';
import { prepareRuns } from '../runs/prepare-runs.ts';

/** Resolves to the exit code if the pages have a mistake, which has been printed then. */
export async function readReportRuns(
  file: string,
  { scenario, ...options }: { readonly scenario?: string; readonly config?: string },
  { config, folder: root }: LoadedConfig,
  io: Io,
): Promise<readonly RecordedRun[] | number> {
  const report = await readReportFile(file, io.cwd);
  if (report.target !== undefined)
    throw new UserError(
      `\`${file}\` is a report of the target \`${report.target}\`, not of a test`,
      'run the pages with `--target local`; after `run --read-only`, call `runbook record` without a report',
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
  // With `--changed`, nothing runs if every recorded run holds.
  if (runbooks.length === 0 && (report.changed === undefined || scenario !== undefined))
    throw new UserError(
      `\`${file}\` has no finished run to record`,
      `run \`${scenario ?? pages.join(' ')}\` first`,
    );
  for (const run of runbooks) requireWhole(file, run, plans.get(runKey(run, io.cwd)));
  const place = { root, cwd: io.cwd, env: io.env, keepsOutput: recordsOutput(config) };
  const added = summarizeRuns({ ...report, runbooks }, { ...place, readDigest: readPageDigest });
  const edited = added
    .flatMap((run) => Object.entries(run.pages))
    .find(([, { digest }]) => digest === '');
  if (edited !== undefined) throw describeEdited(edited[0]);
  return added;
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
