// Stores the report of the last run in `.runbook/`, for `--failed` and for estimates of durations.
import { readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { type RunbookReport, type RunReport, variantOf } from '../../model/report.ts';
import type { Io } from '../../system/io.ts';
import { stateFolder, writeState } from '../../system/state-folder.ts';
import { readReport } from './read-report.ts';

/** Relative to the working directory. */
export const lastRunFile = join(stateFolder, 'last-run.json');

/** Failing to write the report does not fail the run; a note says that `--failed` will not work. */
export async function keepLastRun(report: RunReport, io: Io): Promise<void> {
  try {
    writeState(join(io.cwd, lastRunFile), `${JSON.stringify(report)}\n`);
  } catch (error) {
    const { code = 'an error' } = error as NodeJS.ErrnoException;
    await io.stderr.write(
      `note: \`${lastRunFile}\` could not be written (${code}), so \`--failed\` cannot use this run\n`,
    );
  }
}

/** The runs that did not pass, by `runKey`. `given`: the file of `--report`, which is tried first. */
export async function readFailedRuns(
  given: string | undefined,
  io: Io,
): Promise<ReadonlySet<string>> {
  const paths = [...(given === undefined ? [] : [given]), lastRunFile];
  for (const path of paths) {
    const text = readIfThere(resolve(io.cwd, path));
    if (text === undefined) continue;
    const { runbooks } = await readReport(text, path);
    return new Set(runbooks.filter(didNotPass).map((run) => runKey(run, io.cwd)));
  }
  throw new UserError(
    `\`--failed\` needs the report of an earlier run, but there is none in ${paths.map((path) => `\`${path}\``).join(' or ')}`,
    `run once without \`--failed\` in \`${relative(dirname(io.cwd), io.cwd) || '/'}\``,
  );
}

/** Durations of passed runs in milliseconds, by `runKey`. `given`: the file of `--report`. Skips unreadable reports. */
export async function readDurations(
  given: string | undefined,
  io: Io,
): Promise<ReadonlyMap<string, number>> {
  const durations = new Map<string, number>();
  // The last run may have covered a single page only, so both reports are read; the newer one takes precedence.
  for (const path of [...(given === undefined ? [] : [given]), lastRunFile]) {
    try {
      const { runbooks } = await readReport(readIfThere(resolve(io.cwd, path)) ?? '', path);
      for (const run of runbooks)
        if (run.outcome === 'pass') durations.set(runKey(run, io.cwd), run.durationMs);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
    }
  }
  return durations;
}

/** Identifies one run of a page. */
export function runKey(
  run: Pick<RunbookReport, 'file'> & Parameters<typeof variantOf>[0],
  cwd: string,
): string {
  const variant = run.scenario === undefined ? variantOf(run) : resolve(cwd, run.scenario.file);
  return JSON.stringify([resolve(cwd, run.file), variant]);
}

export function planKey(plan: Plan, cwd: string): string {
  return runKey({ ...plan, file: plan.runbook.file }, cwd);
}

/** A runbook skipped by `--bail` did not pass either. Single skipped steps do not count. */
function didNotPass({ outcome, steps }: RunbookReport): boolean {
  if (outcome === 'skip') return steps.every((step) => step.outcome === 'skip');
  return outcome !== 'pass';
}

function readIfThere(path: string): string | undefined {
  try {
    // A device such as `/dev/stdout` may have no end.
    return statSync(path).isFile() ? readFileSync(path, 'utf8') : undefined;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new UserError(`The report \`${path}\` could not be read (${code})`);
  }
}
