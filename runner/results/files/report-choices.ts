// Combines all options that select reporters.
import { resolve } from 'node:path';
import type { Io } from '../../system/io.ts';
import { prepareReport } from '../../system/write-report.ts';
import { chooseReporters, type ReporterChoice } from './reporter-option.ts';

export interface ReportingOptions {
  /** Default: `pretty` to standard output. */
  readonly reporter?: readonly ReporterChoice[];
  /** Short for the reporter `json`. */
  readonly json?: true;
  /** Short for the reporter `json` with this file. */
  readonly report?: string;
}

export function chosenReporters(
  { reporter = [], json, report }: ReportingOptions,
  io: Io,
): readonly ReporterChoice[] {
  const all: readonly ReporterChoice[] = [
    ...reporter,
    ...(json ? [{ name: 'json' } as const] : []),
    ...(report === undefined ? [] : [{ name: 'json', file: report } as const]),
  ];
  return chooseReporters(all, io.cwd);
}

/** Returns the absolute paths of the files that the reporters write. */
export function listReportFiles(
  choices: readonly ReporterChoice[],
  cwd: string,
): readonly string[] {
  return choices.flatMap(({ file }) => (file === undefined ? [] : resolve(cwd, file)));
}

/** Checks the output files before the run, so that a long run cannot end without its report. */
export async function prepareReports(
  choices: readonly ReporterChoice[],
  { report }: ReportingOptions,
  io: Io,
): Promise<void> {
  for (const { file } of choices) {
    if (file === undefined) continue;
    await prepareReport(resolve(io.cwd, file), file === report ? '--report' : '--reporter');
  }
}
