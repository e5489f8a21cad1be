// Connects `runbook run` with the config's `record`: holds scenarios to their recorded ends, or accepts worse ones.

import { UserError } from '../../errors.ts';
import type { RunReport } from '../../model/report.ts';
import { type RunbookConfig, recordsOutput } from '../../project/config/runbook-config.ts';
import type { PreparedRuns } from '../../project/runs/prepare-runs.ts';
import type { RunOptions } from '../../run/run.ts';
import type { Io } from '../../system/io.ts';

export interface OpenedRecord extends Pick<RunOptions, 'recordedEndsOf'> {
  /** Writes the ends that were accepted. */
  readonly close?: (report: RunReport) => Promise<void>;
}

export function chooseTracing(config: RunbookConfig): RunOptions['tracing'] {
  if (recordsOutput(config)) return 'output';
  return config.record === undefined ? undefined : 'digests';
}

export async function openRecord(
  { opened, plans }: PreparedRuns,
  { acceptEnds = false, step }: { readonly acceptEnds?: boolean; readonly step?: unknown },
  io: Io,
): Promise<OpenedRecord> {
  const pattern = opened.settings.config.record;
  if (acceptEnds && pattern === undefined)
    throw new UserError(
      '`--accept-ends` writes to a record, and the config names none',
      'set `record` to the file that `runbook record` writes',
    );
  if (acceptEnds && step !== undefined)
    throw new UserError('`--accept-ends` needs whole runs', 'leave out `--step`');
  // A part of a page has no end that could be compared.
  if (pattern === undefined || step !== undefined || !plans.some(({ scenario }) => scenario))
    return {};
  const { acceptWorseEnds, readRecordedEnds } = await import(
    '../../project/results/recorded-ends.ts'
  );
  const keepsOutput = recordsOutput(opened.settings.config);
  const place = { root: opened.settings.folder, cwd: io.cwd, env: io.env, keepsOutput };
  // A damaged record is reported before anything runs, also if ends are to be accepted.
  const recordedEndsOf = readRecordedEnds(pattern, place);
  if (!acceptEnds) return { recordedEndsOf };
  return {
    async close(report) {
      const accepted = acceptWorseEnds(pattern, report, place);
      const lines = accepted.length > 0 ? accepted : ['No end is worse than the recorded one.'];
      await io.stderr.write(`${lines.join('\n')}\n`);
    },
  };
}
