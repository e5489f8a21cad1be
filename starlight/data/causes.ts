// The scenarios among the tests: how the pages have dealt with each cause. Pure functions.
import {
  isRecordedPass,
  type RunEnd,
  type RunEnding,
  type ScreenVerdict,
  type TestResult,
} from '../../runner/index.ts';
import { testLabels } from '../labels/tests.ts';
import { english, useLabels, type Wording } from '../labels/translate.ts';
import type { PageSummary } from './page-summary.ts';

const ends = ['fixed', 'completed', 'mitigated', 'handed-over', 'missed', 'harm', 'none'] as const;

export interface Cause {
  readonly title: string;
  /** Undefined for planned work. */
  readonly alert: string | undefined;
  /** `none`: it could not be judged. `completed`: it has no alert, and may be planned work without a fault. */
  readonly end: RunEnd | 'none' | 'completed';
  /** Undefined if the scenario does not say what the first screen must show. */
  readonly firstScreen: ScreenVerdict | undefined;
  /** Whether the scenario accepts that end. */
  readonly hasPassed: boolean;
  /** The page that the scenario begins with. */
  readonly file: string;
}

/** Lists the scenarios that have run. Of several runs, one that did not pass counts. */
export function listCauses(tests: readonly TestResult[]): readonly Cause[] {
  return tests.flatMap(({ file, scenario, runs }) => {
    const run = runs.find((each) => !isRecordedPass(each)) ?? runs[0];
    return scenario && run ? describeCause(file, scenario, run) : [];
  });
}

/** Lists them for each kind of hosts on which they have run, the largest group first. */
export function groupCausesByHosts(tests: readonly TestResult[]) {
  const all = tests.flatMap(({ file, scenario, lastByHosts }) =>
    scenario ? lastByHosts.map((run) => ({ run, cause: describeCause(file, scenario, run) })) : [],
  );
  return [...Map.groupBy(all, ({ run }) => run.hosts)]
    .map(([hosts, own]) => ({ hosts, causes: own.map(({ cause }) => cause) }))
    .toSorted((a, b) => b.causes.length - a.causes.length);
}

function describeCause(
  file: string,
  { title, alert }: NonNullable<TestResult['scenario']>,
  run: RunEnding,
): Cause {
  const end = run.end ?? (run.outcome === 'fail' ? 'missed' : 'none');
  return {
    title,
    alert,
    end: end === 'fixed' && alert === undefined ? 'completed' : end,
    firstScreen: run.firstScreen,
    hasPassed: isRecordedPass(run),
    file,
  };
}

/** The causes of a page's own alerts. No two pages share one. */
export function listAlertCauses({ tests, file }: PageSummary): readonly Cause[] {
  return listCauses(tests).filter((cause) => cause.alert !== undefined && cause.file === file);
}

/** Such as `7 fixed, 2 handed over`. */
export function countEnds(causes: readonly Cause[], wording: Wording = english): string {
  const t = useLabels(testLabels, wording);
  return ends
    .flatMap((kind) => {
      const { length } = causes.filter(({ end }) => end === kind);
      return length === 0 ? [] : `${length} ${t(`tests.end.${kind}`)}`;
    })
    .join(', ');
}

/** Such as `4 of 5`. */
export function countPassed(causes: readonly Cause[], wording: Wording = english): string {
  const part = causes.filter(({ hasPassed }) => hasPassed).length;
  return useLabels(testLabels, wording)('tests.share', { part, total: causes.length });
}
