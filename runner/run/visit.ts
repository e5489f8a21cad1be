import type { PlannedPhase } from '../model/plan.ts';
import type { Position } from '../plan/walk/position.ts';
import type { Program } from '../plan/walk/program.ts';
import type { WalkState } from '../plan/walk/state.ts';

/** A step that a run has reached. */
export interface StepVisit extends Position {
  /** With the file of the step, which may be that of another page. */
  readonly phase: PlannedPhase;
  /** In the page's Teardown, the finished walk through its steps. */
  readonly walk: { readonly program: Program; readonly state: WalkState };
}
