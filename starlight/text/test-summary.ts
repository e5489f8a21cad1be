// What a page, and the whole site, say about their tests. Pure functions that return text.
import type { CarriedRun, TestResult } from '../../runner/index.ts';
import { countEnds, listAlertCauses } from '../data/causes.ts';
import type { PageSummary } from '../data/page-summary.ts';
import { testLabels } from '../labels/tests.ts';
import { useLabels, type Wording } from '../labels/translate.ts';
import { dayInWords } from './date.ts';
import { durationFromMs } from './duration.ts';
import { inList } from './list.ts';

export interface Setting {
  readonly wording: Wording;
  /** The plugin's option `testSystem`. */
  readonly system: string | undefined;
}

const sentences = {
  passed: 'tests.ran.passed',
  failed: 'tests.ran.failed',
  'could not judge': 'tests.ran.error',
  outdated: 'tests.ran.outdated',
  'partly tested': 'tests.ran.partly',
} as const;

export function describePageTests(summary: PageSummary, { wording, system }: Setting): string {
  const t = useLabels(testLabels, wording);
  const { verdict, failures } = summary;
  if (verdict === 'never run') return t('tests.never');
  const runs = failures.length > 0 ? failures.map(({ run }) => run) : summary.runs;
  const hosts = describeHosts(runs, wording);
  const result = t(sentences[verdict], {
    when: describeDays(runs, wording),
    where: t(hosts ? 'tests.whereHosts' : 'tests.where', {
      system: nameSystem(
        summary.tests.filter((test) => test.runs.some((run) => runs.includes(run))),
        { wording, system },
      ),
      hosts,
    }),
  });
  const causes = listAlertCauses(summary);
  return [
    result,
    describeVersion(runs, wording),
    ...describeGaps(summary, wording),
    t('tests.total', { figures: describeFigures(summary, wording) }),
    causes.length > 0 &&
      t('tests.causes', { count: causes.length, ends: countEnds(causes, wording) }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Names what tests have run against by the titles of their fixtures, so that a reader can tell a stub from the real thing. */
export function nameSystem(tests: readonly TestResult[], { wording, system }: Setting): string {
  const t = useLabels(testLabels, wording);
  const fixtures = new Set(
    tests.filter(({ runs }) => runs.length > 0).map(({ fixture }) => fixture),
  );
  const titles = [...fixtures].flatMap((title) => (title ? t('tests.fixture', { title }) : []));
  const named =
    system !== undefined && titles.length > 0
      ? [t('tests.namedSystem', { system, fixtures: inList(titles, wording) })]
      : titles;
  const isUnknown = fixtures.has(undefined) && (system === undefined || titles.length === 0);
  return inList(
    [
      ...named,
      ...(isUnknown ? [system ?? t('tests.system')] : []),
      ...(fixtures.has(null) ? [system ?? t('tests.noFixture')] : []),
    ],
    wording,
  );
}

/** Names what the newest of the runs has tested. Empty if its record has no commit and no release. */
function describeVersion([run]: readonly CarriedRun[], wording: Wording): string {
  const t = useLabels(testLabels, wording);
  const [commit, release] = [run?.commit, run?.inputs?.project.runner];
  if (commit === undefined) return release === undefined ? '' : t('tests.release', { release });
  return release === undefined
    ? t('tests.commit', { commit })
    : t('tests.version', { commit, release });
}

/** Says when the page has last failed, unless it still does, and which of its tests are flaky. */
export function describeHistory(summary: PageSummary, wording: Wording): readonly string[] {
  const t = useLabels(testLabels, wording);
  const { lastFailure, failures, flaky } = summary;
  const titles = flaky.flatMap(({ scenario }) =>
    scenario ? t('tests.scenario', { title: scenario.title }) : t('tests.ownRun'),
  );
  return [
    lastFailure !== undefined &&
      failures.length === 0 &&
      t(lastFailure.outcome === 'fail' ? 'tests.lastFailure' : 'tests.lastError', {
        day: dayInWords(lastFailure.startedAt, wording),
      }),
    titles.length > 0 && t('tests.flaky', { list: inList(titles, wording) }),
  ].filter((sentence) => sentence !== false);
}

/** Such as `11 of 12 tests passed in 18 min`. */
export function describeFigures(summary: PageSummary, wording: Wording): string {
  return useLabels(testLabels, wording)('tests.figures', {
    count: summary.tests.length,
    passed: summary.passed,
    duration: durationFromMs(summary.durationMs),
  });
}

/** Returns one sentence for each thing that has changed since the runs, or that they have not tested. */
export function describeGaps(summary: PageSummary, wording: Wording): readonly string[] {
  const t = useLabels(testLabels, wording);
  const { runs, changes } = summary;
  const counts = [
    ['tests.neverRun', summary.neverRun],
    ['tests.unreached', summary.untested],
    ['tests.skipped', summary.skipped],
    ['tests.retried', runs.filter(({ retries }) => retries).length],
    ['tests.unchecked', runs.filter(({ unchecked }) => unchecked).length],
  ] as const;
  return [
    changes.length > 0 && describeChanges(summary, wording),
    hasUntestedEdit(summary) && t('tests.edited'),
    ...counts.map(([label, count]) => count > 0 && t(label, { count })),
  ].filter((sentence) => sentence !== false);
}

/** Returns whether an edit of the page was only checked against the output of its runs. */
export function hasUntestedEdit({ file, runs, changes }: PageSummary): boolean {
  return !changes.includes('steps') && runs.some(({ editedPages }) => editedPages?.includes(file));
}

/** The usual case has a short sentence: the page has passed, and only what it runs has changed. */
function describeChanges({ changes }: PageSummary, wording: Wording): string {
  const t = useLabels(testLabels, wording);
  const known = changes.filter((kind) => kind !== 'unknown' && kind !== 'unknown-files');
  if (known.length === 0) return t('tests.unknown');
  if (known.every(isOfPrograms)) return t('tests.programs');
  // Beside an edit of the steps, a change of the programs would only lengthen the sentence.
  const named = known.includes('steps') ? known.filter((kind) => !isOfPrograms(kind)) : known;
  const list = named.map((kind) => t(`tests.change.${kind}`));
  return t('tests.changes', { list: inList(list, wording) });
}

function isOfPrograms(kind: PageSummary['changes'][number]): boolean {
  return kind === 'files' || kind === 'runner';
}

const hostKinds = ['machine', 'kubernetes', 'namespace', 'loopback'] as const;

/** The kinds of host that the fixtures have captured, which show how realistic the tests were. */
export function describeHosts(
  runs: readonly Pick<CarriedRun, 'hosts'>[],
  wording: Wording,
): string {
  const t = useLabels(testLabels, wording);
  const kinds = hostKinds.filter((kind) => runs.some(({ hosts }) => hosts === kind));
  return inList(
    kinds.map((kind) => t(`tests.hosts.${kind}`)),
    wording,
  );
}

/** `runs` are newest first. */
function describeDays(runs: readonly CarriedRun[], wording: Wording): string {
  const t = useLabels(testLabels, wording);
  const days = runs.map(({ startedAt }) => dayInWords(startedAt, wording));
  const [last = '', first = ''] = [days[0], days.at(-1)];
  return first === last ? t('tests.day', { day: first }) : t('tests.days', { first, last });
}
