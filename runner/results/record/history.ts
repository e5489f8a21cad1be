// The last results of a test, which outlast the runs that a newer one replaces. Pure.
import { isRecordedPass, type PastResult, type RecordedRun } from './format.ts';

const resultsKept = 30;

/** Returns the results of the runs and of those before them, the newest first. */
export function listResults(runs: readonly RecordedRun[]): readonly PastResult[] {
  return joinResults(runs.flatMap((run) => [describeResult(run), ...(run.history ?? [])]));
}

function describeResult({ startedAt, commit, outcome, retries }: RecordedRun): PastResult {
  return { startedAt, commit, outcome, isFlaky: retries === undefined ? undefined : true };
}

/** Returns each result once, the newest first. The last failure stays, however many passes follow it. */
export function joinResults(results: readonly PastResult[]): readonly PastResult[] {
  // Only a record that also has the failure before a pass knows that the pass was a second try.
  const distinct = [...Map.groupBy(results, ({ startedAt }) => startedAt).values()]
    .flatMap((copies) => copies.find(({ isFlaky }) => isFlaky) ?? copies.slice(0, 1))
    .toSorted((one, other) => other.startedAt.localeCompare(one.startedAt));
  const lastFailure = distinct.find((result) => !isRecordedPass(result));
  return distinct.filter((result, at) => at < resultsKept || result === lastFailure);
}

/** Gives the newest of the runs that a test keeps the results of `all` its runs, apart from the kept ones' own. */
export function attachHistory<Run extends RecordedRun>(
  kept: readonly Run[],
  all: readonly RecordedRun[],
): readonly Run[] {
  const own = new Set(kept.map(({ startedAt }) => startedAt));
  const history = listResults(all).filter(({ startedAt }) => !own.has(startedAt));
  if (history.length === 0) return kept;
  return kept.map((run) => ({ ...run, history: run === kept.at(-1) ? history : undefined }));
}
