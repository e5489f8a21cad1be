// Selects the steps of a run: the main path, or a branch with the steps before it.
import { leavesBefore } from '../model/run-order.ts';
import type { Runbook, Step } from '../model/runbook.ts';

/** Whether a run includes this step. */
export type PathThrough = (step: Step) => boolean;

/** In page order. */
export function branchesOf({ sections }: Runbook): readonly string[] {
  const named = sections.flatMap(({ steps }) => steps.map(({ branch }) => branch?.name));
  return [...new Set(named)].filter((name) => name !== undefined);
}

/** `steps`: all steps before Teardown, in run order. `branch` undefined: the main path. */
export function pathThrough(steps: readonly Step[], branch: string | undefined): PathThrough {
  if (branch === undefined) return (step) => step.branch === undefined && step.remedy === undefined;
  const shared = new Set(sharedSteps(steps, branch));
  return (step) => step.remedy === undefined && (step.branch?.name === branch || shared.has(step));
}

/** The steps of the main path that run before the branch. */
function sharedSteps(steps: readonly Step[], branch: string): readonly Step[] {
  const first = steps.findIndex((step) => step.branch?.name === branch);
  const before = leavesBefore(steps, branch);
  const place = before === undefined ? first : steps.findIndex(({ id }) => id === before);
  return steps.slice(0, Math.max(0, place)).filter((step) => step.branch === undefined);
}
