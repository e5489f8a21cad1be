// All runs of one loaded page: its own, and one for each of its scenarios.
import { type PlannedRuns, type PlanOptions, planRuns } from '../plan/plan-run.ts';
import { planScenario } from '../plan/plan-scenario.ts';
import type { LoadedPage } from './load-pages.ts';

export interface PageRuns extends PlannedRuns {
  /** They have no usage errors: a scenario gives its page the values. */
  readonly scenarios: PlannedRuns['plans'];
}

export function planPage(page: LoadedPage, given: PlanOptions): PageRuns {
  const { runbook, fixture, library, scenarios = [], needsScenario } = page;
  const options = { ...given, library };
  return {
    ...(needsScenario ? { plans: [], problems: [] } : planRuns(runbook, fixture, options)),
    scenarios: scenarios.map((scenario) => planScenario(runbook, scenario, options)),
  };
}
