// `runbook run --budget`: puts the tests in the order in which a limited time is best spent.
import { estimateCost } from '../../../project/results/judge-pages.ts';
import { type Need, orderByGain } from '../../../results/record/choose.ts';
import type { JudgedTest } from '../../../results/record/judge.ts';

/**
 * Failed tests and edited pages come first, and then the others that do not hold. Those that hold fill the rest. The
 * order has some chance in it, so that a CI job without the checkout's own record takes other tests each time.
 */
export function orderForBudget(
  due: readonly JudgedTest[],
  spare: readonly JudgedTest[],
): readonly JudgedTest[] {
  const isUrgent = ({ stale }: JudgedTest): boolean =>
    stale.length === 0 ||
    stale.some(({ kind }) => ['page', 'scenario', 'never-run'].includes(kind));
  return [due.filter(isUrgent), due.filter((test) => !isUrgent(test)), spare].flatMap(orderByRows);
}

/** Takes first the tests that reach the most new steps and rows for their time. */
function orderByRows(tests: readonly JudgedTest[]): readonly JudgedTest[] {
  const costs = new Map(tests.map((test) => [test, estimateCost(test) / (1 - Math.random())]));
  const reached = tests.flatMap((test) => [
    ...test.runs.flatMap(({ path }) =>
      path.map(({ file, step, row }) => ({ test, place: `${file} ${step.id} ${row}` })),
    ),
    { test, place: (test.plan.scenario ?? test.plan.runbook).file },
  ]);
  const needs = [...Map.groupBy(reached, ({ place }) => place).values()].map(
    (visits): Need<JudgedTest> => new Set(visits.map(({ test }) => test)),
  );
  return orderByGain(needs, (test) => costs.get(test) ?? 1);
}
