import type { PlannedPhase } from '../model/plan.ts';
import { settleRow } from '../walk/futility.ts';
import type { Position } from '../walk/position.ts';
import type { Program } from '../walk/program.ts';
import type { WalkState } from '../walk/state.ts';
import type { RanStep } from './step-controller.ts';
import { reportRow } from './step-report.ts';

/** A step that a run has reached. */
export interface Visit extends Position {
  /** With the file of the step, which may be that of another page. */
  readonly phase: PlannedPhase;
  /** In the page's Teardown, the finished walk through its steps. */
  readonly walk: { readonly program: Program; readonly state: WalkState };
}

/** Names the row that the walk will follow, which may be `still the same` and not the one that matched. */
export function withSettledRow<Ran extends RanStep>({ walk, step }: Visit, ran: Ran): Ran {
  const row = settleRow(walk.state, step, ran);
  return row === ran.row
    ? ran
    : { ...ran, row, report: { ...ran.report, ...reportRow(step, row) } };
}
