// Chooses which run keeps the example of a step, so that a record has it only once. Pure.
import { nameTest, type RecordedRun } from './format.ts';

/** Returns the runs in a stable order, with one example for each step. A single run keeps all, so that it can be shown. */
export function keepOneExample<Run extends RecordedRun>(runs: readonly Run[]): readonly Run[] {
  const sorted = structuredClone(runs).toSorted((a, b) =>
    nameTest(a) + a.startedAt < nameTest(b) + b.startedAt ? -1 : 1,
  );
  // A page's own runs first, and among them that of the first row: tables begin with the most frequent cause.
  // Hand-overs come last, or the example of a check would be the output that stops the page. A run that needed further
  // pages is less typical. Of two runs that are otherwise equal, the one that prints less has usually found part of its
  // work done.
  const visits = sorted
    .flatMap((each) =>
      Object.entries(each.pages).map(([file, page]) => ({
        ...page,
        file,
        length: page.steps.reduce((sum, { example }) => sum + (example?.output.length ?? 0), 0),
        pageCount: Object.keys(each.pages).length,
        hasStopped: each.end === 'handed-over',
        rank:
          file === each.file
            ? (page.steps.find(({ row }) => row !== undefined)?.row ?? 0)
            : Number.MAX_SAFE_INTEGER,
      })),
    )
    .toSorted(
      (a, b) =>
        Number(a.hasStopped) - Number(b.hasStopped) ||
        a.rank - b.rank ||
        a.pageCount - b.pageCount ||
        b.length - a.length,
    );
  const shown = new Set<string>();
  for (const { file, digest, steps } of visits)
    for (const each of steps.filter(({ example }) => example)) {
      const key = `${file} ${digest} ${each.id}`;
      if (shown.has(key) && runs.length > 1)
        Object.assign(each, { example: undefined, changed: undefined });
      shown.add(key);
    }
  return sorted;
}
