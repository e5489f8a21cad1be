// All runs of one loaded page: its own, and one for each of its scenarios.
import type { Plan } from '../../model/plan.ts';
import { type PlannedRuns, type PlanOptions, planRuns } from '../../plan/plan-run.ts';
import { planScenario } from '../../plan/plan-scenario.ts';
import { unsetVariables } from '../../plan/unset-variables.ts';
import type { LoadedPage } from '../pages/load-pages.ts';
import { checkUntested } from '../pages/untested.ts';
import type { Refusal } from './refuse-runs.ts';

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

export interface Candidate {
  readonly page: LoadedPage;
  readonly plan: Plan;
  readonly problems: readonly Refusal[];
}

/** Enough to select among the runs. Their plans leave out the linked pages, which may be all pages of the project. */
export function outlineRuns(
  pages: readonly LoadedPage[],
  options: PlanOptions,
): readonly Candidate[] {
  return pages.flatMap((page) => {
    const { library: _, ...alone } = page;
    return listCandidates(alone, options).map((run) => ({ ...run, page }));
  });
}

/** Plans the selected runs with their linked pages. */
export function completeRuns(
  runs: readonly Candidate[],
  options: PlanOptions,
): readonly Candidate[] {
  return [...Map.groupBy(runs, ({ page }) => page)].flatMap(([page, own]) => {
    if (page.library === undefined) return own;
    const nameRun = ({ plan }: Candidate) => plan.scenario?.file;
    const wanted = new Set(own.map(nameRun));
    const scenarios = (page.scenarios ?? []).filter(({ scenario }) => wanted.has(scenario.file));
    return listCandidates({ ...page, scenarios }, options).filter((run) =>
      wanted.has(nameRun(run)),
    );
  });
}

function listCandidates(page: LoadedPage, options: PlanOptions): readonly Candidate[] {
  const { plans, problems, scenarios } = planPage(page, options);
  const untested = checkUntested(plans);
  const findProblems = (plan: Plan) =>
    untested ? [untested] : [...problems, ...unsetVariables(plan)];
  return [
    ...plans.map((plan) => ({ page, plan, problems: findProblems(plan) })),
    ...scenarios.map((plan) => ({ page, plan, problems: [] })),
  ];
}
