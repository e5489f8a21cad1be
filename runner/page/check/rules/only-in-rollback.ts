import { listSteps, rollbackSteps } from '../../../model/run-order.ts';
import type { Step } from '../../../model/runbook.ts';
import { mayChange } from '../changes/may-change.ts';
import { type CheckedPage, stepSpan, type Violation } from '../rule.ts';

/** A Rollback with nothing to take back is the page's real work, which a run would leave out. */
export function* onlyInRollback({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook === undefined) return;
  const rollback = rollbackSteps(runbook);
  // A row that leads to the section makes it run.
  const change = rollback.find((step) => step.remedy === undefined && mayChange(step));
  const others = listSteps(runbook, 'setup', 'body').filter((step) => !rollback.includes(step));
  if (change === undefined || others.some((step) => mayChange(step) || leadsAway(step))) return;
  yield {
    code: 'check/only-in-rollback',
    span: stepSpan(lines, change),
    message: `The only change of the page, \`${change.id}\`, stands below \`Rollback\`, which a live run and a scenario leave out`,
    hint: 'if it is what the page is for, write another heading, such as `## Roll back the release`',
  };
}

/** Another page may make the change that Rollback takes back. */
function leadsAway({ decision }: Step): boolean {
  return (decision?.rows ?? []).some(({ action, link }) => action !== 'stop' && link?.page);
}
