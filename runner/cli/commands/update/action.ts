// `runbook update`: runs the pages and replaces samples that no longer match with the observed output.

import { resolve } from 'node:path';
import { FileUpdate, filesOfPlan } from '../../../authoring/update/file-update.ts';
import { readPageFile, refuseReadOnly } from '../../../authoring/update/page-file.ts';
import {
  formatPage,
  formatStops,
  formatTotals,
  type PageOutcome,
} from '../../../authoring/update/print-update.ts';
import { planUpdate, runPage } from '../../../authoring/update/run-page.ts';
import { Engine } from '../../../engine/engine.ts';
import type { Masker } from '../../../mask/masker.ts';
import { type RunbookReport, waitsForPerson } from '../../../model/report.ts';
import {
  type PreparedRuns,
  type PrepareOptions,
  prepareRuns,
} from '../../../project/runs/prepare-runs.ts';
import { removeStaleRuns } from '../../../shell/run-folder.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import { type Io, wantsColor } from '../../../system/io.ts';

export interface UpdateCommandOptions extends PrepareOptions {
  /** Also adds samples to steps that have none. Default false. */
  readonly add?: boolean;
  /** Writes nothing, and exits with 1 if there are changes to write. Default false. */
  readonly check?: boolean;
  /** Writes nothing. Default false. */
  readonly dryRun?: boolean;
}

export async function updateCommand(
  paths: readonly string[],
  options: UpdateCommandOptions,
  io: Io,
): Promise<number> {
  const isWriting = options.check !== true && options.dryRun !== true;
  const files = new Map<string, FileUpdate>();
  const prepared = await prepareRuns(paths, options, io, async (plans) => {
    for (const [path, sha256] of new Map(plans.flatMap((plan) => [...filesOfPlan(plan)]))) {
      const file = await readPageFile(path, resolve(io.cwd, path), sha256);
      const isPage = plans.some(({ runbook }) => runbook.file === path);
      if (isWriting && isPage) await refuseReadOnly(file);
      // `--step` names a step of the page; no step of another file has an empty id.
      const only = options.step !== undefined && { only: isPage ? options.step : '' };
      files.set(path, new FileUpdate(file, { ...only, adds: options.add === true }));
    }
  });
  if (typeof prepared === 'number') return prepared;
  await removeStaleRuns();
  const color = wantsColor(io.stdout, io.env);
  const outcomes: PageOutcome[] = [];
  const reports: RunbookReport[] = [];
  const done = new Set<string>();
  for (const [page, plans] of Map.groupBy(prepared.plans, ({ runbook }) => runbook.file)) {
    if (io.signal.aborted) break;
    const ran = await runAndSettle({ ...prepared, plans }, files, options, io);
    reports.push(...ran);
    done.add(page);
    const left = prepared.plans.filter(({ runbook }) => !done.has(runbook.file));
    const needed = new Set(left.flatMap((plan) => [...filesOfPlan(plan).keys()]));
    for (const [path, update] of files) {
      // A sample is written only after all runs that it must hold for.
      if (needed.has(path) && !io.signal.aborted) continue;
      if (needed.has(path)) update.ended({ refusal: 'Interrupted' }, []);
      files.delete(path);
      if (!done.has(path) && !update.hasNews) continue;
      const outcome = await update.finish(isWriting);
      outcomes.push(outcome);
      await io.stdout.write(formatPage(outcome, color));
    }
  }
  await io.stdout.write(formatStops(reports, color));
  await io.stdout.write(formatTotals(outcomes, { isWritten: isWriting, color }));
  const code = endOf(outcomes, options, io);
  return code === exitCodes.pass && reports.some(waitsForPerson) ? exitCodes.handOver : code;
}

/** Runs the plans of one page, and gives each step to the update of the file that has it. */
async function runAndSettle(
  prepared: PreparedRuns,
  files: ReadonlyMap<string, FileUpdate>,
  options: UpdateCommandOptions,
  io: Io,
): Promise<readonly RunbookReport[]> {
  const { gate } = prepared;
  const plans = prepared.plans.map(planUpdate);
  await using engine = new Engine({ ...prepared, plans, options, io });
  const maskers = new Set<Masker>();
  const met = new Set(plans.map(({ runbook }) => runbook.file));
  const context = { engine, gate, signal: io.signal, accepted: options.step };
  const ran = await runPage(plans, context, async (tried) => {
    maskers.add(tried.masker);
    met.add(tried.phase.file);
    return (await files.get(tried.phase.file)?.settle(tried)) ?? { verdict: tried.verdict };
  });
  for (const path of met) files.get(path)?.ended(ran, maskers);
  return ran.reports;
}

function endOf(outcomes: readonly PageOutcome[], { check }: UpdateCommandOptions, io: Io): number {
  if (io.signal.aborted) return exitCodes.interrupted;
  if (outcomes.some(({ refusal, isHeldBack }) => refusal !== undefined && !isHeldBack))
    return exitCodes.error;
  if (outcomes.some(({ decisions, isHeldBack }) => decisions.length > 0 || isHeldBack))
    return exitCodes.fail;
  const wouldChange = outcomes.some(({ before, after }) => before !== after);
  return check === true && wouldChange ? exitCodes.fail : exitCodes.pass;
}
