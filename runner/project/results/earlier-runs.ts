// A site shows the reports `.runbook/report*.json`. When one is replaced, its runs are kept in `.runbook/earlier/`, so
// that a run of one page takes no verdict from the others.
import { readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { hasFinished, type RunbookReport, type RunReport } from '../../model/report.ts';
import { stateFolder, writeState } from '../../system/state-folder.ts';

/** Undefined for a report that no site reads by default. */
export function locateEarlierRuns(report: string): string | undefined {
  const isShown =
    basename(dirname(report)) === stateFolder && /^report(?:\..*)?\.json$/.test(basename(report));
  return isShown ? join(dirname(report), 'earlier', basename(report)) : undefined;
}

/** The later runs, and the earlier ones that they replace neither by a repeat nor by new steps of the page. */
export function overlayRuns(
  earlier: readonly RunbookReport[],
  later: readonly RunbookReport[],
  root: string,
): readonly RunbookReport[] {
  const name = ({ file, scenario }: RunbookReport): string => resolve(root, scenario?.file ?? file);
  const finished = later.filter(hasFinished);
  const repeated = new Set(finished.map(name));
  const latest = new Map(finished.map((run) => [resolve(root, run.file), run]));
  const kept = earlier.filter(
    (run) =>
      !repeated.has(name(run)) && hasSameSteps(run, latest.get(resolve(root, run.file)) ?? run),
  );
  const known = new Set(kept.map(name));
  return [...kept, ...later.filter((run) => !known.has(name(run)))];
}

function hasSameSteps(one: RunbookReport, other: RunbookReport): boolean {
  const digest = one.digests?.[one.file];
  return (
    one.sha256 === other.sha256 || (digest !== undefined && digest === other.digests?.[other.file])
  );
}

/** `report` is absolute. */
export function keepEarlierRuns(report: string): void {
  const path = locateEarlierRuns(report);
  const last = path === undefined ? undefined : readFinishedRuns(report);
  if (path === undefined || last === undefined || last.target !== undefined) return;
  const root = dirname(dirname(report));
  const runbooks = overlayRuns(readFinishedRuns(path)?.runbooks ?? [], last.runbooks, root);
  writeState(path, JSON.stringify({ ...last, runbooks }));
}

/** A missing or damaged report has nothing to keep, and must not stop the run that replaces it. */
function readFinishedRuns(path: string): RunReport | undefined {
  try {
    const report = JSON.parse(readFileSync(path, 'utf8')) as RunReport;
    return report.schema === 1
      ? { ...report, runbooks: report.runbooks.filter(hasFinished) }
      : undefined;
  } catch {
    return undefined;
  }
}
