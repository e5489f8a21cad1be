// Reads the report of the last run, the only source of verdicts on the site.
import { globSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { z } from 'zod';
import { mergeReports, type RunReport, runReportSchema } from '../../runner/index.ts';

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
  const parsed = runReportSchema.safeParse(json);
  if (parsed.success) return parsed.data;
  throw new Error(
    `Unexpected shape of \`${path}\`, expected a run report of schema 1: ${z.prettifyError(parsed.error)}`,
  );
}
