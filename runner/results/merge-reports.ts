// Combines the reports of all shards into one, as if a single machine had run everything.
import {
  type ChangeReport,
  judgeWithChanges,
  type RunbookReport,
  type RunReport,
  variantOf,
} from '../model/report.ts';
import { countSkipReasons, countTotals } from '../run/totals.ts';
import { unproved } from '../run/unproved.ts';

/** At least one report. `missing`: shards without a report, which the result mentions. */
export function mergeReports(
  parts: readonly RunReport[],
  missing: readonly number[] = [],
): RunReport {
  const runbooks = parts.flatMap((part) => part.runbooks).toSorted(byPage);
  const startedAt = parts.map((part) => part.startedAt).toSorted(byTime)[0] ?? '';
  const target = parts.find((part) => part.target !== undefined)?.target;
  const of = parts[0]?.shard?.of;
  const open = unproved(
    parts.flatMap((part) => part.unproved ?? []),
    runbooks,
  );
  const changed = joinChanges(parts.flatMap((part) => part.changed ?? []));
  // An empty shard says nothing about the pages of the others.
  const judged = runbooks.length === 0 ? parts : parts.filter((part) => !isEmptyShard(part));
  return {
    schema: 1,
    outcome: judgeWithChanges(
      judged.map(({ outcome }) => outcome),
      changed,
    ),
    startedAt,
    durationMs: Math.max(...parts.map(endOf)) - Date.parse(startedAt),
    totals: countTotals(runbooks),
    skipReasons: countSkipReasons(runbooks),
    ...(target === undefined ? {} : { target }),
    environment: {
      ...joinFacts(parts.map(({ environment }) => environment)),
      ...(missing.length === 0 ? {} : { 'missing parts': `${missing.join(', ')} of ${of}` }),
    },
    runbooks,
    ...(open.length > 0 && { unproved: open }),
    ...(changed && { changed }),
  };
}

/** Each shard has counted only its own steps. */
function joinChanges(parts: readonly ChangeReport[]): ChangeReport | undefined {
  const [first] = parts;
  if (first === undefined) return undefined;
  return {
    since: first.since,
    affected: parts.reduce((sum, { affected }) => sum + affected, 0),
    unexecuted: parts.flatMap(({ unexecuted }) => unexecuted),
  };
}

/** The order in which runbooks are distributed to shards: by path, main path first. */
function byPage(a: RunbookReport, b: RunbookReport): number {
  const [left, right] = [a, b].map((run) => `${run.file}\0${variantOf(run)}`);
  if (left === right || left === undefined || right === undefined) return 0;
  return left < right ? -1 : 1;
}

function byTime(a: string, b: string): number {
  return Date.parse(a) - Date.parse(b);
}

/** Unix time in milliseconds. */
function endOf({ startedAt, durationMs }: RunReport): number {
  return Date.parse(startedAt) + durationMs;
}

/** Lists all values if the machines differ. */
function joinFacts(all: readonly Readonly<Record<string, string>>[]): Record<string, string> {
  const names = new Set(all.flatMap((facts) => Object.keys(facts)));
  return Object.fromEntries(
    [...names].map((name) => {
      const values = all.map((facts) => facts[name]).filter((value) => value !== undefined);
      return [name, [...new Set(values)].join(' | ')];
    }),
  );
}

function isEmptyShard({ outcome, runbooks }: RunReport): boolean {
  return outcome === 'skip' && runbooks.length === 0;
}
