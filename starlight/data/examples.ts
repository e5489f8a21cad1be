// Chooses, for each step of a page, one output that it really had.
import { type CarriedRun, describeChanges, isRecordedPass } from '../../runner/index.ts';
import type { Example } from '../output/example.ts';
import type { PageSummary } from './page-summary.ts';

/**
 * Only runs that passed count. Each run gives all the examples that it has, so that neighbouring steps show the same
 * system.
 */
export function stepExamples({ steps, file }: PageSummary): ReadonlyMap<string, Example> {
  const isVisitor = (run: CarriedRun): number => Number(run.file !== file);
  // Otherwise the example of a check would be the output that stops the page.
  const hasStopped = (run: CarriedRun): number => Number(run.end === 'handed-over');
  const ownSteps = (run: CarriedRun) => run.pages[file]?.steps ?? [];
  // Tables list the most frequent cause first.
  const firstRow = (run: CarriedRun): number =>
    ownSteps(run).find(({ row }) => row !== undefined)?.row ?? 0;
  // Tests also use awkward names on purpose, which would distract from an example.
  const longestValue = (run: CarriedRun): number => {
    const values = ownSteps(run).find(({ example }) => example)?.example?.values ?? {};
    return Math.max(0, ...Object.values(values).map(({ length }) => length));
  };
  const sorted = steps
    .filter(({ run, example }) => example && isRecordedPass(run))
    .toSorted(
      ({ run: a }, { run: b }) =>
        hasStopped(a) - hasStopped(b) ||
        isVisitor(a) - isVisitor(b) ||
        firstRow(a) - firstRow(b) ||
        longestValue(a) - longestValue(b),
    );
  const examples = new Map<string, Example>();
  for (const { id, example, row, changed } of sorted)
    if (example && !examples.has(id))
      examples.set(id, { ...example, row, changes: changed && describeChanges(changed) });
  return examples;
}
