import { settleRow } from '../plan/walk/futility.ts';
import type { RanStep } from './step-controller.ts';
import { reportRow } from './step-report.ts';
import type { StepVisit } from './visit.ts';

/** Names the row that the walk will follow, which may be `still the same` and not the one that matched. */
export function withSettledRow<Ran extends RanStep>({ walk, step }: StepVisit, ran: Ran): Ran {
  const row = settleRow(walk, step, ran);
  return row === ran.row
    ? ran
    : { ...ran, row, report: { ...ran.report, ...reportRow(step, row) } };
}
