// `runRunbooks` for users of the library, whose plans no command has checked.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import type { RunEvent } from '../../model/event.ts';
import type { Plan } from '../../model/plan.ts';
import { type RunOptions, runRunbooks as runUnchecked } from '../../run/run.ts';
import { ScenarioFolders } from '../pages/scenario-folders.ts';
import { checkUntestedPlan } from '../pages/untested.ts';

/**
 * Runs the plans, and emits the events of one runbook after the other. The last is `run-finished`, whose report has the
 * order of `plans`. If the consumer stops early, the run is interrupted, and teardown completes first.
 *
 * Throws before anything runs if a page with scenarios beside or above it would change this host, unless the page has
 * `local: true`, or its plan has a fixture or is live.
 */
export async function* runRunbooks(
  plans: readonly Plan[],
  options: RunOptions,
): AsyncGenerator<RunEvent, void, void> {
  const scenarios = new ScenarioFolders();
  for (const plan of plans) {
    const {
      fixture,
      scenario,
      isLive,
      runbook: { file, runbook },
    } = plan;
    if (fixture || scenario || isLive || runbook?.local || !existsSync(file)) continue;
    const untested = scenarios.surround(resolve(file)) && checkUntestedPlan(plan);
    if (untested)
      throw new UserError(
        untested.message,
        'plan it with a fixture or a `target`, or add `local: true` below `runbook:`',
      );
  }
  yield* runUnchecked(plans, options);
}
