// What the records say about each test of a site's pages.

import type { StaleReason } from '../../model/stale-reason.ts';
import type { LocalRun } from '../../results/files/local-record.ts';
import { type CarriedRun, carryOver } from '../../results/record/carry-over.ts';
import type { Locate } from '../../results/record/edited-pages.ts';
import {
  isRecordedPass,
  nameTest,
  type PastResult,
  type RecordedRun,
} from '../../results/record/format.ts';
import { listResults } from '../../results/record/history.ts';
import { type JudgedTest, judgeRecord } from '../../results/record/judge.ts';
import { mergeRuns } from '../../results/record/merge.ts';
import { compareRuns } from '../../results/record/order.ts';
import type { Io } from '../../system/io.ts';
import type { LoadedPage } from '../pages/load-pages.ts';
import { openPages } from '../pages/open-pages.ts';
import { splitWrongPages } from '../runs/wrong-pages.ts';
import { createLocator, planAll, readBothRecords } from './judge-pages.ts';
import { watchSurroundings } from './surroundings.ts';

/** How a run has ended, without its steps. */
export type RunEnding = Pick<RecordedRun, 'hosts' | 'outcome' | 'end' | 'firstScreen'>;

/** A scenario, or the run of a page by itself. Paths start at the folder of the config. */
export interface TestResult {
  readonly file: string;
  readonly scenario?: CarriedRun['scenario'];
  /** The title of the fixture that its runs had. Null: they had none. Absent: that is not known, because it has changed since. */
  readonly fixture?: string | null | undefined;
  /** The recorded runs that count, the newest first. A failure among them stands, whatever has passed later. */
  readonly runs: readonly CarriedRun[];
  /** Empty if those runs are of the pages and inputs as they are now. */
  readonly stale: readonly Pick<StaleReason, 'kind' | 'message' | 'file'>[];
  /** The last results, also of those runs, the newest first. */
  readonly history: readonly PastResult[];
  /** The results that release 0.3.0 kept for the test's page as a whole. */
  readonly pageHistory: readonly PastResult[];
  /** The last run on each kind of hosts, also where a run on other hosts has replaced it in this checkout. */
  readonly lastByHosts: readonly RunEnding[];
}

type Verdict = Pick<TestResult, 'file' | 'scenario' | 'fixture' | 'runs' | 'stale'>;

/** `record` is the pattern of the committed files, from the folder of the config. Default: the config's `record`. */
export async function readResults(
  pages: string,
  place: Pick<Io, 'cwd' | 'env'>,
  record?: string,
): Promise<readonly TestResult[]> {
  const all = await openPages([pages], { isLive: false }, place);
  const { config, folder: root } = all.settings;
  const locate = createLocator(root, place.cwd);
  const rest = splitWrongPages(all)?.rest ?? { ...all, pages: [] };
  const plans = planAll(rest);
  const { surroundingsOf } = (await watchSurroundings(all.settings, place))(plans);
  const stored = readBothRecords({ record: record ?? config.record, root });
  const runs = mergeRuns([], stored.runs.map(withoutReport));
  const judged = judgeRecord(plans, runs, { locate, surroundingsOf, isForPlan: false });
  const byTest = Map.groupBy(runs.toSorted(compareNewestFirst), nameTest);
  const storedByTest = Map.groupBy(stored.runs, nameTest);
  const verdicts = [
    ...judged.map((test) => describeJudged(test, locate)),
    ...listWrongTests(all.pages, rest.pages, locate).map((test) => ({
      ...test,
      runs: byTest.get(nameTest(test)) ?? [],
    })),
  ];
  return verdicts.map((test) => ({
    ...test,
    history: listResults(byTest.get(nameTest(test)) ?? []),
    pageHistory: stored.pages.flatMap(({ page, history }) => (page === test.file ? history : [])),
    lastByHosts: listLastByHosts(storedByTest.get(nameTest(test)) ?? []),
  }));
}

function withoutReport({ reusable: _, ...run }: LocalRun): RecordedRun {
  return run;
}

function compareNewestFirst(one: RecordedRun, other: RecordedRun): number {
  return compareRuns(other, one);
}

function describeJudged({ plan, runs, stale }: JudgedTest, locate: Locate): Verdict {
  const isSameFixture = stale.every(({ kind }) => kind !== 'fixture' && kind !== 'unknown');
  return {
    file: locate(plan.runbook.file),
    scenario: plan.scenario && {
      file: locate(plan.scenario.file),
      title: plan.scenario.title,
      alert: plan.scenario.facts.alert,
    },
    fixture: isSameFixture ? (plan.fixture?.title ?? null) : undefined,
    runs: runs.map((run) => carryOver(plan, run, locate)),
    stale: stale.map(({ kind, message, file }) => ({
      kind,
      message,
      ...(file !== undefined && { file: locate(file) }),
    })),
  };
}

/** A run whose fixture did not start has no hosts, and counts only if no other run has any. */
function listLastByHosts(runs: readonly RecordedRun[]): readonly RunEnding[] {
  const placed = runs.filter(({ hosts }) => hosts !== undefined);
  const byHosts = Map.groupBy(placed.length > 0 ? placed : runs, ({ hosts }) => hosts);
  return [...byHosts.values()].flatMap((same) => {
    const last = mergeRuns([], same).toSorted(compareNewestFirst);
    const worst = last.find((run) => !isRecordedPass(run)) ?? last[0];
    if (worst === undefined) return [];
    const { hosts, outcome, end, firstScreen } = worst;
    return { hosts, outcome, end, firstScreen };
  });
}

/** A page or scenario with a mistake cannot run. It keeps its recorded runs, which are outdated. */
function listWrongTests(
  all: readonly LoadedPage[],
  rest: readonly LoadedPage[],
  locate: Locate,
): readonly Omit<Verdict, 'runs'>[] {
  const right = new Set(
    rest.flatMap(({ runbook, scenarios = [] }) => [
      runbook,
      ...scenarios.map((each) => each.scenario),
    ]),
  );
  const message = 'It has a mistake that `runbook check` shows';
  return all
    .filter(({ runbook }) => runbook.runbook !== undefined)
    .flatMap(({ runbook, needsScenario, scenarios = [] }) => {
      const file = locate(runbook.file);
      const stale = [{ kind: right.has(runbook) ? 'scenario' : 'page', message } as const];
      const ofScenarios = scenarios
        .filter(({ scenario }) => !right.has(scenario))
        .map(({ scenario }) => ({
          file,
          scenario: {
            file: locate(scenario.file),
            title: scenario.title,
            alert: scenario.scenario?.alert,
          },
          stale,
        }));
      const isOwnTestWrong = !right.has(runbook) && !(needsScenario && scenarios.length > 0);
      return isOwnTestWrong ? [{ file, stale }, ...ofScenarios] : ofScenarios;
    });
}
