// The library's way into the engine. Its runs have the guarantees of `runbook run` in the same working directory.
import type { RunEvent } from '../model/event.ts';
import type { Plan } from '../model/plan.ts';
import { loadConfig } from '../project/config/config.ts';
import type { AfterStepHook } from '../run/after-step.ts';
import type { RunbookContext } from '../run/context.ts';
import type { Schedule } from '../run/run.ts';
import type { Io, Output } from '../system/io.ts';
import { Engine } from './engine.ts';

type Hooks = Pick<
  RunbookContext,
  'gate' | 'keepGoing' | 'keepsOutput' | 'aroundPhase' | 'deferTeardown'
>;

export interface RunOptions extends Schedule, Hooks {
  /** How often a run that does not pass is tried again. Default 0. */
  readonly retries?: number | undefined;
  /** Returns the hook that runs after each step of a plan. Default: none. */
  readonly settleFor?: (plan: Plan) => AfterStepHook;
}

/**
 * Runs the plans, and emits the events of one after the other. The last event is `run-finished`, with the report. A
 * test goes into the record. A run on a target locks its page and keeps a journal, and standard error gets the changes
 * that it leaves in effect. If the consumer stops early, the run is interrupted, and Teardown completes before the
 * iterator returns.
 */
export async function* runRunbooks(
  plans: readonly Plan[],
  options: RunOptions,
): AsyncGenerator<RunEvent, void, void> {
  const { env, gate, retries, keepGoing, keepsOutput, aroundPhase, deferTeardown } = options;
  const io = describeProcess(options.signal);
  const settings = await loadConfig(undefined, io.cwd);
  const opened = { settings, pages: [], diagnostics: [], sources: new Map() };
  await using engine = new Engine({ opened, plans, env, io });
  const hooks = { gate, retries, keepGoing, keepsOutput, aroundPhase, deferTeardown };
  const runs = plans.map((plan) => ({
    plan,
    lead: { kind: 'nobody', ...hooks, settle: options.settleFor?.(plan) } as const,
  }));
  yield* engine.runAll(runs, options);
}

function describeProcess(signal: AbortSignal): Io {
  const stderr: Output = {
    write: (text) => new Promise((resolve) => process.stderr.write(text, () => resolve())),
    isTerminal: false,
    columns: 80,
  };
  const stdin = {
    isTerminal: false,
    readLine: async () => undefined,
    openTerminal: () => Promise.reject(new Error('The library asks nobody')),
  };
  return { stdin, stdout: stderr, stderr, cwd: process.cwd(), env: process.env, signal };
}
