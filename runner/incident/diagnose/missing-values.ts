// Lets a diagnosis begin although the alert lacks a value that only a later step needs.
import { allSteps } from '../../model/outline.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { namesNeededBy } from '../../model/step-variables.ts';
import { findValue } from '../../plan/parameters.ts';
import type { PlanOptions } from '../../plan/plan-run.ts';

/** Returns the page without those parameters, and their names. If the first step needs one, the page stays whole, and its plan is refused. */
export function omitMissingValues(page: Runbook, options: PlanOptions) {
  const first = allSteps(page).find(({ skipReason }) => skipReason === undefined);
  const parameters = page.runbook?.parameters ?? [];
  const missing = parameters
    .filter((each) => (findValue(each, options) ?? each.default) === undefined)
    .map(({ name }) => name);
  // A table may lead to pages that take their values from this one, so only a plain sequence of steps is shortened.
  const isPlain = allSteps(page).every(({ decision, each }) => !decision && !each);
  if (!page.runbook || !first || !isPlain || findMissingValue(first, missing) !== undefined)
    return { page, missing: [] };
  const kept = parameters.filter(({ name }) => !missing.includes(name));
  return { page: { ...page, runbook: { ...page.runbook, parameters: kept } }, missing };
}

export function findMissingValue(step: Step, missing: readonly string[]): string | undefined {
  return namesNeededBy(step).find((name) => missing.includes(name));
}
