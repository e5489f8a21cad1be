// Derives the verdicts of a page and its steps from the last report. Pure functions.

import { normalize } from 'node:path/posix';
import {
  hasPassed,
  type Outcome,
  type RunbookReport,
  type StepReport,
} from '../../runner/index.ts';
import { testLabels } from '../labels/tests.ts';
import { useLabels, type Wording } from '../labels/translate.ts';
import { inList } from '../text/list.ts';

export interface ShownRun extends RunbookReport {
  /** It is from the committed record, and did not run for this build. */
  readonly isRecorded?: boolean;
  /** The pages that were edited after the run, and whose edits its recorded output upholds. */
  readonly editedPages?: readonly string[];
  /** The record says that it passed only after a retry. A report has `flaky` instead. */
  readonly wasRetried?: boolean;
  /** The record says that a check for harm could not look. A report says so at that step. */
  readonly isUnchecked?: boolean;
}

export interface Results {
  readonly runbooks: readonly ShownRun[];
}

/** Display text for an outcome. */
export type VerdictWord = 'passed' | 'failed' | 'could not judge' | 'skipped';

/** The verdict of a page. `changed`: the page has changed since the run. */
export type PageVerdict =
  | { readonly kind: 'never-run' }
  | {
      readonly kind: 'ran' | 'changed';
      readonly word: VerdictWord;
      readonly reason?: string;
      readonly isRecorded?: true;
      /** RFC 3339: of its oldest run. */
      readonly startedAt: string;
      /** Whether some or all of its runs were not executed again, because they had not changed. Absent: none. */
      readonly reused?: 'some' | 'all';
      /** Number of published steps that no run reached, such as those of a remedy that no row led to. Absent: none. */
      readonly notRun?: number;
      /** Number of published steps that the page marks with `skip=`. Absent: none. */
      readonly skipped?: number;
      readonly durationMs: number;
    };

/** The verdict of one step, if the page has not changed. */
export interface StepVerdict {
  readonly word: VerdictWord;
  readonly reason?: string;
  readonly durationMs: number;
  /** Number of attempts of a repeated step; 1 for all others. */
  readonly attempts: number;
}

const words: Readonly<Record<Outcome, VerdictWord>> = {
  pass: 'passed',
  fail: 'failed',
  error: 'could not judge',
  skip: 'skipped',
};

/** The verdict of the page at `file` (relative to the project), whose content has the hash `sha256`. */
export function pageVerdict(
  report: Results | undefined,
  page: {
    readonly file: string;
    readonly sha256: string;
    /** Ids of the steps that the site shows, which alone are counted. Default: all. */
    readonly stepIds?: ReadonlySet<string>;
  },
): PageVerdict {
  const direct = findRuns(report, page.file);
  const runs = direct.length > 0 ? direct : listCurrentRuns(report, page);
  const [first] = runs.toSorted((a, b) => a.startedAt.localeCompare(b.startedAt));
  if (first === undefined) return { kind: 'never-run' };
  // A step that the page marks with `skip=` is shown as not tested. It takes nothing from the steps that have passed.
  const worst = worstOf(
    runs.map((run) => (hasPassed(run) ? { ...run, outcome: 'pass' as const } : run)),
  );
  const own = stepsOf(report, page).filter(({ id }) => page.stepIds?.has(id) ?? true);
  const skipped = new Set(own.filter(({ outcome }) => outcome === 'skip').map(({ id }) => id));
  const reused = runs.filter((run) => run.reused).length;
  const notRun = [...(page.stepIds ?? [])].filter((id) => !own.some((step) => step.id === id));
  return {
    kind: direct.every((run) => run.sha256 === page.sha256) ? 'ran' : 'changed',
    word: words[worst.outcome],
    ...(worst.reason === undefined ? {} : { reason: worst.reason }),
    startedAt: first.startedAt,
    ...(first.isRecorded && { isRecorded: true }),
    ...(reused > 0 && { reused: reused === runs.length ? 'all' : 'some' }),
    ...(notRun.length > 0 && { notRun: notRun.length }),
    ...(worst.outcome === 'pass' && skipped.size > 0 && { skipped: skipped.size }),
    durationMs: runs.reduce((sum, run) => sum + run.durationMs, 0),
  };
}

/** The runs that began on this very text of the page, or executed one of its steps. */
export function listCurrentRuns(
  report: Results | undefined,
  { file, sha256 }: { readonly file: string; readonly sha256: string },
): readonly ShownRun[] {
  return (report?.runbooks ?? []).filter((run) =>
    normalize(run.file) === file
      ? run.sha256 === sha256
      : run.linked?.[file] === sha256 &&
        run.steps.some((step) => step.file === file && step.outcome !== 'skip'),
  );
}

const hostKinds = ['machine', 'kubernetes', 'namespace', 'loopback'] as const;

/** The kind of hosts that the page's fixture captured, which shows how realistic the test was. */
export function describeHosts(report: Results, wording: Wording): string {
  const kinds = report.runbooks.map(({ facts }) => facts?.['ISOLATION']);
  const t = useLabels(testLabels, wording);
  return inList(
    hostKinds.filter((kind) => kinds.includes(kind)).map((kind) => t(`tests.hosts.${kind}`)),
    wording,
  );
}

/** The worst verdict of each of the page's own steps, by id. Empty without a run, or if the page has changed. */
export function stepVerdicts(
  report: Results | undefined,
  page: { readonly file: string; readonly sha256: string },
): ReadonlyMap<string, StepVerdict> {
  const runs = findRuns(report, page.file);
  if (runs.some((run) => run.sha256 !== page.sha256)) return new Map();
  const byId = Map.groupBy(stepsOf(report, page), ({ id }) => id);
  return new Map([...byId].map(([id, steps]) => [id, stepVerdict(worstOf(steps))]));
}

function stepVerdict(step: StepReport): StepVerdict {
  return {
    word: words[step.outcome],
    ...(step.reason === undefined ? {} : { reason: step.reason }),
    durationMs: step.durationMs,
    attempts: Math.max(1, step.attempts.length),
  };
}

/** A page has several runs: one for each scenario, or one of its own. */
function findRuns(report: Results | undefined, file: string): readonly ShownRun[] {
  return (report?.runbooks ?? []).filter((run) => normalize(run.file) === normalize(file));
}

const worstFirst: readonly Outcome[] = ['fail', 'error', 'skip', 'pass'];

/** The first report with the worst outcome; `reports` must not be empty. */
function worstOf<Report extends { readonly outcome: Outcome }>(reports: readonly Report[]): Report {
  const rank = ({ outcome }: Report): number => worstFirst.indexOf(outcome);
  return reports.reduce((worst, next) => (rank(next) < rank(worst) ? next : worst));
}

/**
 * Without the fixture's steps, whose ids belong to another page and may be the same, such as `step-1`. Scenarios take
 * different ways, also from other pages: of those, each step counts once, and only if one of them has reached it.
 */
function stepsOf(
  report: Results | undefined,
  page: { readonly file: string; readonly sha256: string },
): readonly StepReport[] {
  const file = normalize(page.file);
  const own = ({ steps }: RunbookReport) => steps.filter((step) => normalize(step.file) === file);
  const runs = (report?.runbooks ?? []).filter(
    (run) => normalize(run.file) === file || run.linked?.[file] === page.sha256,
  );
  const reached = runs
    .flatMap((run) => (run.scenario === undefined ? [] : own(run)))
    .filter(({ outcome }) => outcome !== 'skip');
  return [
    ...runs.flatMap((run) => (run.scenario === undefined ? own(run) : [])),
    ...[...Map.groupBy(reached, ({ id }) => id).values()].map(worstOf),
  ];
}

/** One or two words, for lists. */
export function shortVerdict(verdict: PageVerdict): VerdictWord | 'never run' | 'changed since' {
  if (verdict.kind === 'never-run') return 'never run';
  return verdict.kind === 'changed' ? 'changed since' : verdict.word;
}
