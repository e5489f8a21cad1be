// What the records say about each test of a site's pages.

import type { StaleReason } from '../../model/stale-reason.ts';
import type { LocalRun } from '../../results/files/local-record.ts';
import { type CarriedRun, carryOver } from '../../results/record/carry-over.ts';
import type { Locate } from '../../results/record/edited-pages.ts';
import type { Io } from '../../system/io.ts';
import { type OpenedPages, openPages } from '../pages/open-pages.ts';
import { splitWrongPages } from '../runs/wrong-pages.ts';
import { createLocator, judgePlans, planAll } from './judge-pages.ts';
import { watchSurroundings } from './surroundings.ts';

/** A scenario, or the run of a page by itself. Paths start at the folder of the config. */
export interface TestResult {
  readonly file: string;
  readonly scenario?: CarriedRun['scenario'];
  /** The recorded runs that count, the newest first. A failure among them stands, whatever has passed later. */
  readonly runs: readonly CarriedRun[];
  /** Empty if those runs are of the pages and inputs as they are now. */
  readonly stale: readonly Pick<StaleReason, 'kind' | 'message'>[];
}

/**
 * `record` is the pattern of the committed files, from the folder of the config. Default: the config's `record`. A page
 * or scenario with a mistake has one result, without runs.
 */
export async function readResults(
  pages: string,
  place: Pick<Io, 'cwd' | 'env'>,
  record?: string,
): Promise<readonly TestResult[]> {
  const all = await openPages([pages], { isLive: false }, place);
  const { config, folder: root } = all.settings;
  const locate = createLocator(root, place.cwd);
  const split = splitWrongPages(all);
  if (split === undefined) return [];
  const plans = planAll(split.rest);
  const { surroundingsOf } = (await watchSurroundings(all.settings, place))(plans);
  const question = { locate, surroundingsOf, isForPlan: false };
  const tests = judgePlans(plans, { record: record ?? config.record, root }, question);
  const results = tests.map(({ plan, runs, stale }) => ({
    file: locate(plan.runbook.file),
    scenario: plan.scenario && {
      file: locate(plan.scenario.file),
      title: plan.scenario.title,
      alert: plan.scenario.facts.alert,
    },
    runs: runs.map((run) => withoutReport(carryOver(plan, run, locate))),
    stale: stale.map(({ kind, message }) => ({ kind, message })),
  }));
  return [...results, ...listWrongTests(all, split.rest, locate)];
}

function withoutReport({ reusable: _, ...run }: CarriedRun & LocalRun): CarriedRun {
  return run;
}

/** A scenario that cannot run must keep its page from counting as tested. */
function listWrongTests(
  all: OpenedPages,
  rest: OpenedPages,
  locate: Locate,
): readonly TestResult[] {
  const right = new Set(
    rest.pages.flatMap(({ runbook, scenarios = [] }) => [
      runbook,
      ...scenarios.map((each) => each.scenario),
    ]),
  );
  const message = 'It has a mistake that `runbook check` shows';
  return all.pages
    .filter(({ runbook }) => runbook.runbook !== undefined)
    .flatMap(({ runbook, scenarios = [] }): readonly TestResult[] => {
      const file = locate(runbook.file);
      if (!right.has(runbook)) return [{ file, runs: [], stale: [{ kind: 'page', message }] }];
      return scenarios
        .filter(({ scenario }) => !right.has(scenario))
        .map(({ scenario }) => ({
          file,
          scenario: { file: locate(scenario.file), title: scenario.title },
          runs: [],
          stale: [{ kind: 'scenario', message }],
        }));
    });
}
