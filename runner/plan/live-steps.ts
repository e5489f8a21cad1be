// What of a page runs on a live system, where nothing puts back what a test would break.
import type { LeftOut } from '../model/plan.ts';
import { drillSteps, rollbackSteps } from '../model/run-order.ts';
import type { Runbook, Step } from '../model/runbook.ts';
import { isChange } from '../model/step-class.ts';
import { namesSetBy, variablesUsedBy } from '../model/step-variables.ts';

export interface Course {
  /** Setup and body, in run order. */
  readonly steps: readonly Step[];
  readonly teardown: readonly Step[];
}

export interface Asked {
  readonly drill: boolean;
  readonly rollback: boolean;
}

/** `course`: what a test of this path would run. */
export function liveCourse(
  page: Runbook,
  course: Course,
  asked: Asked,
): Course & { readonly leftOut: readonly LeftOut[] } {
  const drill = asked.drill ? [] : drillSteps(page);
  const rollback = rollbackSteps(page);
  const setup = page.sections.flatMap(({ role, steps }) => (role === 'setup' ? steps : []));
  const real = course.steps.filter((step) => !drill.includes(step));
  const steps = real.filter((step) =>
    asked.rollback ? setup.includes(step) || rollback.includes(step) : !rollback.includes(step),
  );
  const teardown =
    drill.length === 0 ? course.teardown : teardownOfSteps(course.teardown, steps, drill);
  const repeated = [...steps, ...teardown].filter(isRepeatedChange);
  const leftOut = [
    part('drill', without(course.steps, real)),
    part('teardown', without(course.teardown, teardown)),
    part('rollback', asked.rollback ? [] : without(real, steps)),
    part('repetition', repeated),
  ].filter((left) => left.steps.length > 0);
  return { steps: steps.map(once), teardown: teardown.map(once), leftOut };
}

/**
 * Teardown serves the drill, unless the page marks the drill's part of it, or a step cleans up with a variable of the
 * steps that do run.
 */
function teardownOfSteps(
  teardown: readonly Step[],
  steps: readonly Step[],
  drill: readonly Step[],
): readonly Step[] {
  const unmarked = without(teardown, drill);
  if (unmarked.length < teardown.length) return unmarked;
  const ofSteps = new Set(steps.flatMap(namesSetBy));
  const ofDrill = new Set(drill.flatMap(namesSetBy));
  return teardown.filter((step) => {
    const used = variablesUsedBy(step).map(({ name }) => name);
    const isOfDrill = used.some((name) => ofDrill.has(name) && !ofSteps.has(name));
    return !isOfDrill && used.some((name) => ofSteps.has(name));
  });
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
