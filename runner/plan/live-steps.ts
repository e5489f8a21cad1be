// What of a page runs on a live system, where nothing puts back what a test would break.
import type { LeftOut } from '../model/plan.ts';
import { rollbackSteps } from '../model/run-order.ts';
import type { Runbook, Step } from '../model/runbook.ts';
import { isChange } from '../model/step-class.ts';

export interface Course {
  /** Setup and body, in run order. */
  readonly steps: readonly Step[];
  readonly teardown: readonly Step[];
}

/** `course`: what a test of this path would run. */
export function liveCourse(
  page: Runbook,
  course: Course,
  asked: { readonly rollback: boolean },
): Course & { readonly leftOut: readonly LeftOut[] } {
  const rollback = rollbackSteps(page);
  const setup = page.sections.flatMap(({ role, steps }) => (role === 'setup' ? steps : []));
  const steps = course.steps.filter((step) =>
    asked.rollback ? setup.includes(step) || rollback.includes(step) : !rollback.includes(step),
  );
  const { teardown } = course;
  const repeated = [...steps, ...teardown].filter(isRepeatedChange);
  const leftOut = [
    part('rollback', asked.rollback ? [] : without(course.steps, steps)),
    part('repetition', repeated),
  ].filter((left) => left.steps.length > 0);
  return { steps: steps.map(once), teardown: teardown.map(once), leftOut };
}

/** The parser refuses this where the page states the change, so it is a recognised one. */
function isRepeatedChange(step: Step): boolean {
  return isChange(step) && (step.eventually !== undefined || step.stays !== undefined);
}

function once(step: Step): Step {
  if (!isRepeatedChange(step)) return step;
  const { eventually: _eventually, stays: _stays, ...rest } = step;
  return rest;
}

function without(steps: readonly Step[], others: readonly Step[]): readonly Step[] {
  return steps.filter((step) => !others.includes(step));
}

function part(kind: LeftOut['kind'], steps: readonly Step[]): LeftOut {
  return { kind, steps: steps.map(({ id }) => id) };
}
