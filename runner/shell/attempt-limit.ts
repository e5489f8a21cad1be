// Determines which time limit applies to an attempt: the one that is reached first.
import type { Ending } from '../model/observation.ts';
import type { Step } from '../model/runbook.ts';

export interface RunbookLimit {
  /** Deadline of the page in milliseconds, on the monotonic clock. */
  readonly endsAt: number;
  /** The page's time limit in milliseconds. */
  readonly limitMs: number;
}

export interface AttemptLimit {
  /** Remaining time in milliseconds. */
  readonly leftMs: number;
  /** The ending to report when the limit is reached. */
  readonly ending: Ending;
}

/** `beginBy`: time on the monotonic clock at which everything must hold. */
export function tightestLimit(
  step: Step,
  beginBy: number | undefined,
  runbookLimit: RunbookLimit | undefined,
): AttemptLimit {
  const now = performance.now();
  let tightest = { leftMs: step.timeoutMs, ending: at('attempt', step.timeoutMs) };
  if (step.eventually && beginBy !== undefined) {
    const leftMs = beginBy - now;
    if (leftMs <= tightest.leftMs)
      tightest = { leftMs, ending: at('eventually', step.eventually.withinMs) };
  }
  if (runbookLimit) {
    const leftMs = runbookLimit.endsAt - now;
    if (leftMs < tightest.leftMs)
      tightest = { leftMs, ending: at('runbook', runbookLimit.limitMs) };
  }
  return tightest;
}

type Deadline = Extract<Ending, { kind: 'deadline' }>;

function at(limit: Deadline['limit'], limitMs: number): Deadline {
  return { kind: 'deadline', limit, limitMs };
}
