// Whether a page can be rolled back on a live system.
import { UserError } from '../../errors.ts';
import { rollbackSteps } from '../../model/run-order.ts';
import type { Runbook, Step } from '../../model/runbook.ts';

export function stepsToUndo(runbook: Runbook): readonly Step[] {
  return rollbackSteps(runbook).filter(({ skipReason }) => !skipReason);
}

/** Such a run would take nothing but Setup, and look like a rollback. */
export function refuseEmptyRollback(runbook: Runbook): void {
  if (stepsToUndo(runbook).length > 0) return;
  throw new UserError(
    `\`${runbook.file}\` has no step to run below a heading \`Rollback\``,
    runbook.runbook?.rollback && `the page says about undoing it: ${runbook.runbook?.rollback}`,
  );
}
