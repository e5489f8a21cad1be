// Reads the reports of the runs for this build.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { z } from 'zod';
import {
  locateEarlierRuns,
  mergeReports,
  overlayRuns,
  type RunbookReport,
  type RunReport,
  storedReportSchema,
} from '../../runner/index.ts';

/** Default path of the report, relative to the project. */
export const reportPath = '.runbook/report.json';
/** With the reports of separate runs, such as those on another platform. */
export const reportPattern = '.runbook/report{,.*}.json';

/**
 * The last report, or `undefined` if there is none. `named` (from `RUNBOOK_REPORT`) must exist: a missing report that
 * was requested explicitly is an error.
 */
export function readLastReport(root: string, named: string | undefined): RunReport | undefined {
  const paths = named === undefined ? globSync(reportPattern, { cwd: root }).sort() : [named];
  const reports = paths.map((path) => parseReport(path, readFileSync(resolve(root, path), 'utf8')));
  if (reports.length < 2) return reports[0];
  // Unlike shards, they did not run at the same time.
  return {
    ...mergeReports(reports),
    startedAt:
      reports
        .map(({ startedAt }) => startedAt)
        .sort()
        .at(-1) ?? '',
    durationMs: reports.reduce((sum, { durationMs }) => sum + durationMs, 0),
  };
}

/** The runs of the usual reports, and those of the reports before them that have not been repeated. */
export function readLocalRuns(root: string): readonly RunbookReport[] {
  const readRuns = (path = ''): readonly RunbookReport[] =>
    existsSync(path) ? parseReport(path, readFileSync(path, 'utf8')).runbooks : [];
  const found = globSync([reportPattern, '.runbook/earlier/*.json'], { cwd: root });
  return [...new Set(found.map((path) => resolve(root, '.runbook', basename(path))))]
    .sort()
    .flatMap((path) => {
      const earlier = readRuns(locateEarlierRuns(path)).filter((run) =>
        existsSync(resolve(root, (run.scenario ?? run).file)),
      );
      return overlayRuns(earlier, readRuns(path), root);
    });
}

/** Parses a report. Throws an error with the file's name if the format is invalid. */
export function parseReport(path: string, text: string): RunReport {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    throw new Error(
      `Unexpected content in \`${path}\`, expected the JSON report of a run: ${String(error)}`,
    );
  }
  const parsed = storedReportSchema.safeParse(json);
  if (parsed.success) return parsed.data;
  throw new Error(
    `Unexpected shape of \`${path}\`, expected a run report of schema 1: ${z.prettifyError(parsed.error)}`,
  );
}
