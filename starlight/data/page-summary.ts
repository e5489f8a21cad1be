// What the record says about one page. The page itself, the status page, the badges and the home page all take their
// verdicts and figures from here. Pure functions.
import {
  allSteps,
  type CarriedRun,
  digestSteps,
  isRecordedPass,
  type Runbook,
  type StaleReason,
  type TestResult,
} from '../../runner/index.ts';
import { listStepResults, type StepResult } from './step-results.ts';

/** The verdicts, the one that needs work most first. */
export const verdicts = [
  'failed',
  'could not judge',
  'outdated',
  'partly tested',
  'never run',
  'passed',
] as const;

export type PageVerdict = (typeof verdicts)[number];

/** `steps` are the page's own, and `page` is another page that its tests pass through. */
export type Change = 'steps' | Exclude<StaleReason['kind'], 'never-run'>;

export type Failure = NonNullable<CarriedRun['failure']> & { readonly run: CarriedRun };

export interface PageSummary {
  /** It is `passed` only if every test has passed, on the pages and inputs as they are now. */
  readonly verdict: PageVerdict;
  /** Relative to the config's folder, like all paths in a record. */
  readonly file: string;
  /** The tests that begin on the page, or execute one of its steps. */
  readonly tests: readonly TestResult[];
  /** The last runs of those tests, newest first. */
  readonly runs: readonly CarriedRun[];
  /** How many tests passed when they last ran, whether or not that still holds. */
  readonly passed: number;
  readonly neverRun: number;
  readonly durationMs: number;
  readonly failures: readonly Failure[];
  /** What has changed since one of the runs. */
  readonly changes: readonly Change[];
  /** What the runs did at the steps that have not changed since. */
  readonly steps: readonly StepResult[];
  /** How many commands no run has executed in their present form, without those that are marked with `skip=`. */
  readonly untested: number;
  readonly skipped: number;
}

/** The `file` of `page` must be relative to the config's folder. */
export function summarizePage(results: readonly TestResult[], page: Runbook): PageSummary {
  const { file } = page;
  const tests = results.filter(
    (test) => test.file === file || test.runs.some((run) => hasVisited(run, file)),
  );
  const runs = tests
    .flatMap((test) => test.runs)
    .toSorted((a, b) => b.startedAt.localeCompare(a.startedAt));
  const steps = listStepResults(runs, page);
  const executed = new Set(steps.map(({ id }) => id));
  const commands = allSteps(page).filter(({ isByHand }) => !isByHand);
  const skipped = commands.filter(({ skipReason }) => skipReason !== undefined).length;
  const figures = {
    file,
    tests,
    runs,
    passed: tests.filter(hasPassedLast).length,
    neverRun: tests.filter(isNeverRun).length,
    durationMs: runs.reduce((sum, { ms }) => sum + ms, 0),
    failures: runs.filter((run) => !isRecordedPass(run)).map(locateFailure),
    changes: listChanges(tests, page),
    steps,
    untested: commands.filter(({ id, skipReason }) => skipReason === undefined && !executed.has(id))
      .length,
    skipped,
  };
  return { ...figures, verdict: chooseVerdict(figures) };
}

function chooseVerdict({
  runs,
  failures,
  changes,
  neverRun,
}: Omit<PageSummary, 'verdict'>): PageVerdict {
  if (runs.length === 0) return 'never run';
  if (failures.some(({ run }) => run.outcome === 'fail')) return 'failed';
  if (failures.length > 0) return 'could not judge';
  if (changes.length > 0) return 'outdated';
  return neverRun > 0 ? 'partly tested' : 'passed';
}

/** A run that began elsewhere is a test of this page too, unless it has failed at a step of another page. */
function hasVisited(run: CarriedRun, file: string): boolean {
  if (!run.pages[file]?.steps.some(({ outcome }) => outcome !== 'skip')) return false;
  if (isRecordedPass(run)) return true;
  const failure = locateFailure(run);
  return failure.file === file || failure.step === undefined || !(failure.file in run.pages);
}

/** Release 0.3.0 recorded no `failure`, but only the outcomes of the steps. */
function locateFailure(run: CarriedRun): Failure {
  if (run.failure) return { ...run.failure, run };
  for (const [file, { steps }] of Object.entries(run.pages)) {
    const step = steps.find(({ outcome }) => outcome === 'fail' || outcome === 'error');
    if (step) return { file, step: step.id, run };
  }
  return { file: run.scenario?.file ?? run.file, run };
}

function hasPassedLast(test: TestResult): boolean {
  return !isNeverRun(test) && test.runs.every(isRecordedPass);
}

function isNeverRun({ runs, stale }: TestResult): boolean {
  return runs.length === 0 || stale.some(({ kind }) => kind === 'never-run');
}

/** The page's own steps are compared here again, because the dev server may have read them after the results. */
function listChanges(tests: readonly TestResult[], page: Runbook): readonly Change[] {
  const digest = digestSteps(page);
  const changes = tests.flatMap(({ runs, stale }): Change[] => {
    const isEdited = runs.some((run) => (run.pages[page.file]?.digest ?? digest) !== digest);
    const others = stale.flatMap(({ kind }) => (kind === 'never-run' ? [] : kind));
    return isEdited ? ['steps', ...others.filter((kind) => kind !== 'page')] : others;
  });
  return [...new Set(changes)];
}
