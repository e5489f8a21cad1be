// Runs pages as `runbook run` does, and keeps what their steps did: what is judged anew needs no second run.
import { readRecordedEnds } from '../../../runner/index.ts';
import type { Proof } from '../../../runner/model/audit.ts';
import type { RunReport } from '../../../runner/model/report.ts';
import type { AttemptedStep } from '../../../runner/run/after-step.ts';
import { planQuietly } from '../../../scripts/verify/scenarios.ts';
import { runBare } from '../../support/run-bare.ts';

export interface Recording {
  readonly report: RunReport;
  /** Every step of every run, in no particular order. */
  readonly tried: readonly AttemptedStep[];
}

export async function record(
  scenario: string,
  seed: number,
  env: Readonly<Record<string, string>>,
  prove?: readonly Proof[],
): Promise<Recording> {
  const prepared = await planQuietly([scenario], { seed, ...(prove && { prove }) }, env);
  const tried: AttemptedStep[] = [];
  const { config, folder } = prepared.opened.settings;
  const place = { root: folder, cwd: process.cwd() };
  const [plan] = prepared.plans;
  const events = runBare(prepared.plans, {
    env: prepared.env,
    signal: new AbortController().signal,
    environment: {},
    keepsExamples: true,
    tracing: 'output',
    recordedEnds: plan && config.record ? readRecordedEnds(config.record, place)(plan) : undefined,
    settleFor: () => (step) => {
      tried.push(step);
      return { verdict: step.verdict };
    },
  });
  for await (const event of events) {
    if (event.kind === 'run-finished') return { report: event.report, tried };
  }
  throw new Error('Unexpected end of the events, expected `run-finished`');
}
