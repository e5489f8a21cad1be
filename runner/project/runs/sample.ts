// `runbook run --sample` and `--budget`: puts the tests in the order in which a limited time is best spent.
import { resolve } from 'node:path';
import { orderByCoverage } from '../../results/record/choose.ts';
import { isRecordedPass } from '../../results/record/format.ts';
import type { JudgedTest } from '../../results/record/judge.ts';
import { estimateCost } from '../results/judge-pages.ts';

/** What makes a test due besides a change of programs, settings or variables. */
const edits = ['never-run', 'page', 'scenario', 'fixture', 'unknown'];

/** Whether the test has failed, or has been edited since its run or since the caller's commit. `changed` is absolute. */
export function isEditedOrFailed(
  { plan, runs, stale }: JudgedTest,
  changed: ReadonlySet<string>,
  cwd: string,
): boolean {
  const files = [plan.runbook.file, plan.scenario?.file ?? plan.runbook.file];
  return (
    runs.some(({ recorded }) => !isRecordedPass(recorded)) ||
    stale.some(({ kind }) => edits.includes(kind)) ||
    files.some((file) => changed.has(resolve(cwd, file)))
  );
}

/**
 * Keeps the order of the groups. Within one, the tests come first that take the most steps and rows for their time which
 * neither the tests that hold nor an earlier group take.
 */
export function orderGroups(
  groups: readonly (readonly JudgedTest[])[],
  holding: readonly JudgedTest[],
): readonly JudgedTest[] {
  const taken = new Set(holding.flatMap(listPlaces));
  const order: JudgedTest[] = [];
  for (const group of groups) {
    const candidates = group.map((test) => ({
      test,
      places: new Set(listPlaces(test)),
      cost: estimateCost(test),
    }));
    order.push(...orderByCoverage(candidates, taken).map(({ test }) => test));
    for (const place of group.flatMap(listPlaces)) taken.add(place);
  }
  return order;
}

/** A test without a recorded path may take anything, so it stands for a place of its own. */
function listPlaces({ plan, runs }: JudgedTest): readonly string[] {
  const places = runs
    .flatMap(({ path }) => path)
    .flatMap(({ file, step, row }) => [
      `${file} ${step.id}`,
      ...(row === undefined ? [] : [`${file} ${step.id} ${row}`]),
    ]);
  return places.length > 0 ? places : [(plan.scenario ?? plan.runbook).file];
}
