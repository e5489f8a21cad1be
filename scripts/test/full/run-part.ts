// Runs one part of the full run: saves each result at once, and repeats each failure alone with its seed.
import { join } from 'node:path';
import { addCounts, type Count, countFailure } from '../count.ts';
import { showStage } from '../progress.ts';
import type { Part } from './parts.ts';
import { type Result, readResult, writeResult } from './results.ts';
import { judgeAttempts } from './verdict.ts';

export interface PartRun {
  readonly part: Pick<Part, 'name' | 'run'>;
  readonly ids: readonly string[];
  /** For its results and logs. */
  readonly folder: string;
  /** A hash of the checkout. */
  readonly tree: string;
  /** Of what has no stored result. */
  readonly seed: number;
}

/** The id of failures that belong to no single file or scenario. Only a repeat of the whole part can clear them. */
export const wholePart = 'the part as a whole';

export function loadResult({ folder, seed }: PartRun, id: string): Result {
  return readResult(folder, id) ?? { seed, attempts: [] };
}

/** Forgets passes. Failures of the same checkout and seed stay, so that starting over hides no flaky test. */
export function resetPart(run: PartRun): void {
  for (const id of run.ids) {
    const { seed, attempts } = loadResult(run, id);
    const kept = attempts.filter(
      ({ tree, failed }) => seed === run.seed && tree === run.tree && failed > 0,
    );
    writeResult(run.folder, id, { seed: run.seed, attempts: kept });
  }
  writeResult(run.folder, wholePart, { seed: run.seed, attempts: [] });
}

export function listDue(run: PartRun): readonly string[] {
  if (hasFailed(run, wholePart)) return run.ids;
  return run.ids.filter(
    (id) => !['passed', 'flaky'].includes(judgeAttempts(loadResult(run, id).attempts).kind),
  );
}

export async function runPart(run: PartRun): Promise<void> {
  const due = listDue(run);
  const mustClear = hasFailed(run, wholePart);
  for (const [seed, ids] of Map.groupBy(due, (id) => loadResult(run, id).seed)) {
    const { outside, log, reported } = await attempt(
      run,
      `${run.part.name}, seed ${seed}`,
      ids,
      seed,
    );
    if (outside.failed > 0) save(run, wholePart, outside, log);
    else if (mustClear) save(run, wholePart, { ...outside, passed: 1 }, log);
    for (const id of reported.filter((each) => hasFailed(run, each))) {
      const again = await attempt(run, `again, alone: ${id}`, [id], seed, true);
      if (again.outside.failed > 0) save(run, id, again.outside, again.log);
    }
  }
}

function hasFailed(run: PartRun, id: string): boolean {
  return (loadResult(run, id).attempts.at(-1)?.failed ?? 0) > 0;
}

/** `outside`: the failures that none of the ids has reported. */
async function attempt(
  run: PartRun,
  title: string,
  ids: readonly string[],
  seed: number,
  isRepeat = false,
) {
  const log = join(run.folder, `${new Date().toISOString().replaceAll(':', '')}.log`);
  const counts = new Map<string, Count>();
  const total = await showStage(title, ids.length, (show) =>
    run.part.run(ids, {
      ...{ isFull: true, isRepeat, seed, log },
      onResult: (id, count) => {
        if (!ids.includes(id)) return;
        counts.set(id, count);
        save(run, id, count, log);
        show(id, count);
      },
    }),
  );
  const own = addCounts([...counts.values()]).failures;
  const failures = total.failures.filter((text) => !own.includes(text));
  const silent = ids.filter((id) => !counts.has(id));
  const outside: Count =
    failures.length === 0 && silent.length > 0
      ? countFailure('No result was reported for:', silent.join('\n'))
      : { passed: 0, failed: failures.length, failures };
  return { outside, log, reported: [...counts.keys()] };
}

function save(run: PartRun, id: string, count: Count, log: string): void {
  const { seed, attempts } = loadResult(run, id);
  const { passed, failed, failures, leftOut = [] } = count;
  const last = { tree: run.tree, log, passed, failed, failures, leftOut };
  writeResult(run.folder, id, { seed, attempts: [...attempts, last] });
}
