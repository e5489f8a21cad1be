// `runbook record`: adds the runs of this checkout, or those of a report, to the committed record.
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { UserError } from '../../../errors.ts';
import { type LoadedConfig, loadConfig } from '../../../project/config/config.ts';
import { recordsOutput } from '../../../project/config/runbook-config.ts';
import { readReportRuns } from '../../../project/results/report-runs.ts';
import {
  addToRecord,
  defaultRecord,
  findRecords,
  hasFiles,
} from '../../../results/files/committed-record.ts';
import { formerHistoryFile, readFormerHistory } from '../../../results/files/former-history.ts';
import { readLocalChecks } from '../../../results/files/local-checks.ts';
import { readLocalRecord } from '../../../results/files/local-record.ts';
import { isRecordedPass, type RecordedRun } from '../../../results/record/format.ts';
import { formatRecord } from '../../../results/record/record-file.ts';
import { removeOutput } from '../../../results/record/summarize.ts';
import { count } from '../../../results/report/format-time.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';
import { prepareReport, writeReport } from '../../../system/write-report.ts';

export interface RecordOptions {
  readonly out?: string;
  readonly scenario?: string;
  readonly json?: boolean;
  readonly config?: string;
}

export async function recordCommand(
  report: string | undefined,
  { out, json, ...options }: RecordOptions,
  io: Io,
): Promise<number> {
  const settings = await loadConfig(options.config, io.cwd);
  const isDemo = options.scenario !== undefined;
  if (isDemo && (report === undefined || out === undefined))
    throw new UserError(
      '`--scenario` needs a report, and a file of its own',
      'for example: runbook record report.json --scenario FILE --out demo.json',
    );
  const path = out === undefined ? chooseRecord(settings) : resolve(io.cwd, out);
  const added =
    report === undefined
      ? readOwnRuns(settings)
      : await readReportRuns(report, options, settings, io);
  if (typeof added === 'number') return added;
  const former = isDemo ? [] : readFormerHistory(settings.folder);
  const checks = report === undefined ? readLocalChecks(settings.folder) : [];
  if (added.length + former.length + checks.length === 0 && !existsSync(path))
    throw new UserError(
      'No test has run in this checkout',
      'run the pages first, or name a report',
    );
  const runs = isDemo
    ? writeDemo(path, added)
    : await addToRecord(path, added, settings.folder, { pages: former, checks });
  const file = out ?? relative(io.cwd, path);
  const passed = added.filter(isRecordedPass).length;
  const earlier = runs.length - added.length;
  const checked = checks.length > 0 ? ` and ${count(checks.length, 'read-only check')}` : '';
  const summary = `Recorded ${count(added.length, 'run')} (${passed} passed)${checked} in ${file}${describeOthers(earlier, former.length)}. Commit it to publish them.`;
  const document = { schema: 1, file, runs: added.length, passed, total: runs.length };
  await io.stdout.write(`${json ? JSON.stringify(document) : summary}\n`);
  return exitCodes.pass;
}

/** Says what else the record has: the runs that it had before, and the pages whose history it has taken in. */
function describeOthers(earlierRuns: number, formerPages: number): string {
  const others = earlierRuns > 0 ? `, beside ${count(earlierRuns, 'earlier run')}` : '';
  const history = `, with the history of ${count(formerPages, 'page')} from ${formerHistoryFile}`;
  return formerPages > 0 ? others + history : others;
}

function chooseRecord({ config: { record = defaultRecord }, folder }: LoadedConfig): string {
  if (!/[*?[{]/.test(record)) return resolve(folder, record);
  const [only, ...others] = findRecords(record, folder);
  if (only !== undefined && others.length === 0) return only;
  throw new UserError(
    `The config's \`record\` is the pattern \`${record}\`, which does not name one file`,
    'choose the file with `--out`',
  );
}

/** The config may have allowed output when a test ran, and forbid it now. */
function readOwnRuns({ config, folder }: LoadedConfig): readonly RecordedRun[] {
  const runs = readLocalRecord(folder)
    .filter((run) => hasFiles(run, folder))
    .map(({ reusable: _, ...run }) => run);
  return recordsOutput(config) ? runs : runs.map(removeOutput);
}

/** A demo is shown and never judged, so it needs no trace. It replaces what the file had. */
function writeDemo(path: string, runs: readonly RecordedRun[]): readonly RecordedRun[] {
  prepareReport(path, '--out');
  writeReport(path, formatRecord(runs.map((run) => ({ ...run, trace: undefined }))));
  return runs;
}
