// Exit codes by kind of failure. Scripts and CI rely on them.
import { type RunReport, type Totals, waitsForPerson } from '../model/report.ts';

export const exitCodes = {
  pass: 0,
  /** The system does not behave as the page says. */
  fail: 1,
  /** Usage error, or a mistake in a page, which did not run. */
  usage: 2,
  /** No verdict: the host, the runner or the fixture failed, or there was nothing to run. */
  error: 3,
  /** Nothing has failed, but a person must take over. */
  handOver: 4,
  /** A bug in the runner. */
  bug: 70,
  interrupted: 130,
} as const;

/** For the help and the reference page. */
export const exitCodeMeanings: readonly (readonly [code: number, meaning: string])[] = [
  [exitCodes.pass, 'everything passed'],
  [exitCodes.fail, 'a step failed: the system does not match the page'],
  [exitCodes.usage, 'invalid page or command line; everything that could run passed'],
  [exitCodes.error, 'no verdict: a step could not be judged, or there was nothing to run'],
  [
    exitCodes.handOver,
    'stopped for a person: a step by hand, an escalation, or a change without consent',
  ],
  [exitCodes.bug, 'a bug in this program'],
  [exitCodes.interrupted, 'interrupted'],
];

export interface RunEnd {
  readonly code: number;
  /** A sentence about a problem that the report itself does not contain. */
  readonly reason?: string;
}

/** A run without results must not pass: zero runbooks, steps, passed steps or assertions is an error. */
export function judgeRun(
  { outcome, totals, runbooks, changed }: RunReport,
  { failOnFlaky = false }: { readonly failOnFlaky?: boolean },
  interrupted: boolean,
): RunEnd {
  if (interrupted) return { code: exitCodes.interrupted };
  // With `--changed`, nothing runs if every recorded run holds.
  if (changed !== undefined && runbooks.length === 0) return { code: exitCodes.pass };
  const reason = emptyLedger(totals);
  const detail = reason === undefined ? {} : { reason };
  // A step that has timed out has compared nothing, but its failure is the result.
  if (outcome === 'fail') return { code: exitCodes.fail };
  const open = runbooks.filter((runbook) => runbook.outcome === 'error');
  if (open.length > 0 && open.every(waitsForPerson)) return { code: exitCodes.handOver };
  if (outcome === 'error' || reason !== undefined) return { code: exitCodes.error, ...detail };
  if (failOnFlaky && totals.flaky > 0) {
    const runbooks = totals.flaky === 1 ? '1 runbook' : `${totals.flaky} runbooks`;
    return {
      code: exitCodes.fail,
      reason: `${runbooks} passed only after a retry (\`--fail-on-flaky\`)`,
    };
  }
  return { code: exitCodes.pass };
}

function emptyLedger(totals: Totals): string | undefined {
  if (totals.runbooks === 0) return 'No runbook was run';
  if (totals.steps === 0) return 'No step was run';
  if (totals.skipped === totals.steps) return 'Every step was skipped, so nothing was checked';
  if (totals.assertions === 0) return 'No step has an assertion, so nothing was checked';
  return undefined;
}
