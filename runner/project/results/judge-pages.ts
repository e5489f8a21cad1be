// Plans every test of the opened pages, and judges them against the committed record and the checkout's own.
import { relative, resolve } from 'node:path';
import { isOnlyToRead } from '../../model/only-to-read.ts';
import type { Plan } from '../../model/plan.ts';
import { defaultRecord, readRecords } from '../../results/files/committed-record.ts';
import { type LocalRun, readLocalRecord } from '../../results/files/local-record.ts';
import { type Locate, nameTestOf } from '../../results/record/edited-pages.ts';
import { type JudgedTest, judgeRecord, type Question } from '../../results/record/judge.ts';
import { mergeRuns } from '../../results/record/merge.ts';
import { expectedDuration } from '../../run/schedule/expected-duration.ts';
import type { LoadedConfig } from '../config/config.ts';
import { awaitsTest } from '../pages/awaits-test.ts';
import type { OpenedPages } from '../pages/open-pages.ts';
import { checkUntested } from '../pages/untested.ts';
import { planPage } from '../runs/plan-page.ts';

interface RecordPlace {
  /** The pattern of the committed files. */
  readonly record: string | undefined;
  readonly root: string;
}

/** Returns what the committed record and the checkout's own have, unmerged. `tests` limits what is read of the latter. */
export function readBothRecords({ record, root }: RecordPlace, tests?: readonly string[]) {
  const committed = readRecords(record ?? defaultRecord, root);
  const runs: readonly LocalRun[] = [
    ...committed.flatMap((file) => file.runs),
    ...readLocalRecord(root, tests),
  ];
  return { runs, pages: committed.flatMap((file) => file.pages) };
}

export function judgePlans(
  plans: readonly Plan[],
  place: RecordPlace,
  question: Question,
): readonly JudgedTest[] {
  const tests = plans.map((plan) => nameTestOf(plan, question.locate));
  return judgeRecord(plans, mergeRuns([], readBothRecords(place, tests).runs), question);
}

export function findRecordPlace({ config, folder }: LoadedConfig) {
  return { record: config.record, root: folder };
}

/** Returns how long a test is likely to take, in milliseconds. */
export function estimateCost({ plan, runs }: JudgedTest): number {
  return Math.max(1, runs[0]?.recorded.ms ?? expectedDuration(plan));
}

/** Whether or not this system could execute them. */
export function planAll({ pages, settings }: OpenedPages): readonly Plan[] {
  const { local = false, secrets = [] } = settings.config;
  return pages
    .filter(({ runbook }) => runbook.runbook !== undefined)
    .filter((page) => page.needsScenario || !isOnlyToRead(page.runbook))
    .filter((page) => !awaitsTest(page, settings.config))
    .flatMap((page) => {
      const { plans, scenarios } = planPage(page, { local, secrets });
      return checkUntested(plans) ? scenarios : [...plans, ...scenarios];
    });
}

export function createLocator(root: string, cwd: string): Locate {
  const known = new Map<string, string>();
  return (file) => {
    const path = known.get(file) ?? relative(root, resolve(cwd, file));
    known.set(file, path);
    return path;
  };
}
