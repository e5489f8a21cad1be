// Runs pages as `runbook run` does, and keeps what their steps did: what is judged anew needs no second run.
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Io } from '../../../runner/cli/io.ts';
import { prepareRuns } from '../../../runner/cli/prepare-runs.ts';
import type { SelectionOptions } from '../../../runner/cli/select-runs.ts';
import type { RunbookReport, RunReport } from '../../../runner/model/report.ts';
import type { AttemptedStep } from '../../../runner/run/after-step.ts';
import { runRunbooks } from '../../../runner/run/run.ts';

export interface Recording {
  readonly report: RunReport;
  /** Every step of every run, in no particular order. */
  readonly tried: readonly AttemptedStep[];
}

/** `options`: which runs, as for the command. */
export async function record(
  root: string,
  env: Readonly<Record<string, string>>,
  options: SelectionOptions & {
    readonly signal: AbortSignal;
    readonly onFinished: (run: RunbookReport) => void;
  },
): Promise<Recording> {
  const { signal } = options;
  const io = quietIo(root, env, signal);
  const prepared = await prepareRuns([join(root, 'content')], options, io);
  if (typeof prepared === 'number') throw new Error(`Nothing may run:\n${io.printed()}`);
  const tried: AttemptedStep[] = [];
  const events = runRunbooks(prepared.plans, {
    env: prepared.env,
    signal,
    environment: {},
    jobs: availableParallelism(),
    settleFor: () => (step) => {
      tried.push(step);
      return { verdict: step.verdict };
    },
  });
  for await (const event of events) {
    if (event.kind === 'runbook-finished') options.onFinished(event.report);
    if (event.kind === 'run-finished') return { report: event.report, tried };
  }
  throw new Error('Unexpected end of the events, expected `run-finished`');
}

function quietIo(
  cwd: string,
  env: Readonly<Record<string, string>>,
  signal: AbortSignal,
): Io & { readonly printed: () => string } {
  let printed = '';
  const output = {
    write: async (text: string): Promise<void> => {
      printed += text;
    },
    isTerminal: false,
    columns: 120,
  };
  return {
    stdin: {
      isTerminal: false,
      readLine: async () => undefined,
      openTerminal: () => Promise.reject(new Error('Nobody is asked here')),
    },
    stdout: output,
    stderr: output,
    cwd,
    env,
    signal,
    printed: () => printed,
  };
}
