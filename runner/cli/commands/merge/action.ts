// `runbook merge`: combines the reports of all shards into one, with a common verdict and exit code.

import { HostTrouble, UserError } from '../../../errors.ts';
import { maskRunbookReport } from '../../../mask/mask-report.ts';
import { createMasker } from '../../../mask/plan-masker.ts';
import { hasFinished, type RunReport } from '../../../model/report.ts';
import { loadConfig } from '../../../project/config/config.ts';
import { recordsOutput } from '../../../project/config/runbook-config.ts';
import { hasFiles } from '../../../results/files/committed-record.ts';
import { addToLocalRecord, localRecordFolder } from '../../../results/files/local-record.ts';
import { noteOwnOutputs } from '../../../results/files/own-outputs.ts';
import { readReportFile } from '../../../results/files/read-report.ts';
import { replay } from '../../../results/files/replay.ts';
import {
  chosenReporters,
  listReportFiles,
  prepareReports,
  type ReportingOptions,
} from '../../../results/files/report-choices.ts';
import { reportRun } from '../../../results/files/report-run.ts';
import { mergeReports } from '../../../results/merge-reports.ts';
import { readPageDigest } from '../../../results/record/page-digest.ts';
import { summarizeRuns } from '../../../results/record/summarize.ts';
import { judgeRun } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';

export interface MergeCommandOptions extends ReportingOptions {
  /** Accepts missing parts. */
  readonly partial?: boolean;
  readonly failOnFlaky?: boolean;
}

interface Part {
  readonly file: string;
  readonly report: RunReport;
  readonly shard: NonNullable<RunReport['shard']>;
}

export async function mergeCommand(
  files: readonly string[],
  options: MergeCommandOptions,
  io: Io,
): Promise<number> {
  const choices = chosenReporters(options, io);
  const parts: Part[] = [];
  for (const file of files) parts.push(await readPart(file, io));
  parts.sort((a, b) => a.shard.index - b.shard.index);
  checkParts(parts);
  const missing = missingParts(parts);
  if (missing.length > 0 && !options.partial) throw incomplete(parts, missing);
  await prepareReports(choices, options, io);
  const merged = mergeReports(
    parts.map(({ report }) => report),
    missing,
  );
  // A release that masked less may have written the parts.
  const masker = createMasker(io.env);
  const runbooks = merged.runbooks.map((run) => maskRunbookReport(run, masker));
  const report = await reportRun(replay({ ...merged, runbooks }), choices, io);
  await recordReport(report, listReportFiles(choices, io.cwd), io);
  const { code, reason } = judgeRun(report, options, io.signal.aborted);
  if (reason !== undefined) await io.stderr.write(`${reason}\n`);
  return code;
}

/** The shards have run elsewhere, and a site that is built here reads only this checkout's record. */
async function recordReport(
  report: RunReport,
  outputs: readonly string[],
  { cwd }: Io,
): Promise<void> {
  if (report.target !== undefined) return;
  const { config, folder: root } = await loadConfig(undefined, cwd);
  noteOwnOutputs(root, outputs);
  const place = { root, cwd, keepsOutput: recordsOutput(config) };
  const runbooks = report.runbooks.filter(hasFinished);
  const runs = summarizeRuns({ ...report, runbooks }, { ...place, readDigest: readPageDigest });
  for (const run of runs.filter((each) => hasFiles(each, root)))
    await addToLocalRecord(root, run).catch((error: unknown) => {
      throw new HostTrouble(`Cannot write \`${localRecordFolder}\``, error);
    });
}

async function readPart(file: string, io: Io): Promise<Part> {
  const report = await readReportFile(file, io.cwd);
  const { shard } = report;
  if (shard !== undefined) return { file, report, shard };
  throw new UserError(
    `\`${file}\` is the report of a whole run, not of a part`,
    'create parts with `runbook run --shard i/n --report FILE`',
  );
}

/** Checks that the parts belong to the same run. */
function checkParts(parts: readonly Part[]): void {
  const [first] = parts;
  if (first === undefined) return;
  for (const [index, part] of parts.entries()) {
    const before = parts[index - 1];
    if (part.shard.of !== first.shard.of)
      throw unlike(first, part, ({ shard }) => `${shard.of} parts`);
    if (before !== undefined && before.shard.index === part.shard.index) {
      throw new UserError(
        `\`${before.file}\` and \`${part.file}\` are both reports of part ${part.shard.index}: specify only one of them`,
      );
    }
    const targetOf = ({ report }: Part): string => `target \`${report.target ?? 'local'}\``;
    if (targetOf(part) !== targetOf(first)) throw unlike(first, part, targetOf);
    const commitOf = ({ report }: Part): string =>
      `commit \`${report.environment['commit'] ?? 'unknown'}\``;
    if (commitOf(part) !== commitOf(first)) throw unlike(first, part, commitOf);
  }
  refuseDoubles(parts);
}

function unlike(first: Part, part: Part, factOf: (part: Part) => string): UserError {
  return new UserError(
    `Unexpected ${factOf(part)} in \`${part.file}\`, expected ${factOf(first)} as in \`${first.file}\``,
    'merge parts of one run only: the same command, commit and pages',
  );
}

/** Shards are disjoint, unless the machines ran with different pages. */
function refuseDoubles(parts: readonly Part[]): void {
  const seen = new Map<string, Part>();
  for (const part of parts) {
    for (const { file: page, scenario } of part.report.runbooks) {
      const file = scenario?.file ?? page;
      const key = `\`${file}\``;
      const other = seen.get(key);
      if (other !== undefined) {
        throw new UserError(
          `\`${other.file}\` and \`${part.file}\` both contain a run of ${key}`,
          'merge parts of one run only: the same command, commit and pages',
        );
      }
      seen.set(key, part);
    }
  }
}

function missingParts(parts: readonly Part[]): readonly number[] {
  const of = parts[0]?.shard.of ?? 0;
  const there = new Set(parts.map(({ shard }) => shard.index));
  return Array.from({ length: of }, (_, index) => index + 1).filter((index) => !there.has(index));
}

function incomplete(parts: readonly Part[], missing: readonly number[]): UserError {
  return new UserError(
    `There is no report of ${missing.length === 1 ? 'part' : 'parts'} ${missing.join(', ')} of ${parts[0]?.shard.of}`,
    'add the missing reports, or merge the others with `--partial`',
  );
}
