// The results of earlier runs, in the form in which the site publishes them at /runs.json. A build adds the last report
// to those that the build before it left.
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { z } from 'zod';
import { hasPassed, type Outcome, type RunReport } from '../../runner/index.ts';

/** Where a build finds the runs of the builds before, relative to the project. */
const defaultPath = '.runbook/runs.json';

/** Runs that are kept; older ones go. */
const runsKept = 30;

const outcomes = ['pass', 'fail', 'error', 'skip'] as const satisfies readonly Outcome[];

const pastRunSchema = z.object({
  /** RFC 3339. */
  startedAt: z.string(),
  /** By the path of the page, relative to the project. */
  pages: z.record(
    z.string(),
    z.object({
      /** Of the page's text. */
      sha256: z.string(),
      outcome: z.enum(outcomes),
      durationMs: z.number(),
      /** Names of the steps that did not pass. */
      failed: z.array(z.string()),
      /** RFC 3339. Present if the page was not executed in this run: when it last was. */
      reusedFrom: z.string().optional(),
    }),
  ),
});

const historySchema = z.object({ schema: z.literal(1), runs: z.array(pastRunSchema) });

export type PastRun = z.infer<typeof pastRunSchema>;
export type PastResult = PastRun['pages'][string];

/** Oldest first. `named` (from `RUNBOOK_RUNS`) must exist. */
export function readHistory(
  root: string,
  report: RunReport | undefined,
  named: string | undefined,
): readonly PastRun[] {
  const path = resolve(root, named ?? defaultPath);
  const before = named === undefined && !existsSync(path) ? [] : readRuns(path);
  return report === undefined ? before : withRun(before, summaryOf(report));
}

function readRuns(path: string): readonly PastRun[] {
  try {
    return historySchema.parse(JSON.parse(readFileSync(path, 'utf8'))).runs;
  } catch (cause) {
    throw new Error(
      `Unexpected content of \`${path}\`, expected the runs that an earlier build wrote. Remove the file to begin anew.`,
      { cause },
    );
  }
}

/** A report that is built twice is one run. */
export function withRun(runs: readonly PastRun[], run: PastRun): readonly PastRun[] {
  return [...runs.filter(({ startedAt }) => startedAt !== run.startedAt), run]
    .sort((left, right) => left.startedAt.localeCompare(right.startedAt))
    .slice(-runsKept);
}

export function summaryOf(report: RunReport): PastRun {
  const byFile = Map.groupBy(report.runbooks, ({ file }) => file);
  return {
    startedAt: report.startedAt,
    pages: Object.fromEntries(
      [...byFile].map(([file, runs]) => [
        file,
        {
          sha256: runs[0]?.sha256 ?? '',
          outcome: worst(runs.map((run) => (hasPassed(run) ? 'pass' : run.outcome))),
          durationMs: Math.round(runs.reduce((sum, { durationMs }) => sum + durationMs, 0)),
          failed: runs
            .flatMap(({ steps }) => steps)
            .filter(({ outcome }) => outcome === 'fail' || outcome === 'error')
            .map(({ id }) => id),
          ...(runs.every(({ reused }) => reused) && {
            reusedFrom: runs
              .map(({ startedAt }) => startedAt)
              .toSorted()
              .at(-1),
          }),
        },
      ]),
    ),
  };
}

function worst(found: readonly Outcome[]): Outcome {
  const order: readonly Outcome[] = ['fail', 'error', 'skip', 'pass'];
  return order.find((outcome) => found.includes(outcome)) ?? 'skip';
}

/** The results of one page, oldest first. A reused result counts once, at the time when it was executed. */
export function resultsOf(
  runs: readonly PastRun[],
  file: string,
): readonly (PastResult & { readonly startedAt: string })[] {
  const results: (PastResult & { readonly startedAt: string })[] = [];
  // A page begins after its run, and before the next one.
  let knownUntil = '';
  for (const [index, { startedAt, pages }] of runs.entries()) {
    const result = pages[file];
    if (result === undefined) continue;
    if (result.reusedFrom === undefined || result.reusedFrom >= knownUntil)
      results.push({ ...result, startedAt: result.reusedFrom ?? startedAt });
    knownUntil = runs[index + 1]?.startedAt ?? knownUntil;
  }
  return results;
}

/** Steps that failed in one run and passed in another, with the same text of the page. */
export function flakySteps(results: readonly PastResult[]): readonly string[] {
  const byText = [...Map.groupBy(results, ({ sha256 }) => sha256).values()];
  const flaky = byText.flatMap((same) =>
    same
      .flatMap(({ failed }) => failed)
      .filter((step) => same.some(({ failed }) => !failed.includes(step))),
  );
  return [...new Set(flaky)].sort();
}
