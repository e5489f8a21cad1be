// What the record says about one page. The page itself, the status page, the badges and the home page all take their
// verdicts and figures from here. Pure functions.
import {
  allSteps,
  type CarriedRun,
  digestSteps,
  isQuestion,
  isRecordedPass,
  type PastResult,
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

/** These make a page outdated. After any other change, it is still true that the page has passed. */
const outdating: readonly Change[] = ['steps', 'scenario', 'fixture', 'unknown'];

export type Failure = NonNullable<CarriedRun['failure']> & { readonly run: CarriedRun };

export interface PageSummary {
  /** It is `passed` if every test has passed with today's steps, scenarios and fixtures. `changes` has what else differs. */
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
  /** Of each test's last run. */
  readonly durationMs: number;
  readonly failures: readonly Failure[];
  /** The last result that was no pass, even if the test has passed since. */
  readonly lastFailure: PastResult | undefined;
  /** The tests that have needed a second try in one of their last results. */
  readonly flaky: readonly TestResult[];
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
  // A history does not say which pages a run has reached, so it belongs to the page on which its test begins.
  const own = tests.filter((test) => test.file === file);
  const steps = listStepResults(runs, page);
  const executed = new Set(steps.map(({ id }) => id));
  const commands = allSteps(page).filter((step) => !step.isByHand || isQuestion(step));
  const skipped = commands.filter(({ skipReason }) => skipReason !== undefined).length;
  const figures = {
    file,
    tests,
    runs,
    passed: tests.filter(hasPassedLast).length,
    neverRun: tests.filter(isNeverRun).length,
    durationMs: tests.reduce((sum, test) => sum + (test.runs[0]?.ms ?? 0), 0),
    lastFailure: findLastFailure(own),
    flaky: own.filter(({ history }) => history.some(({ isFlaky }) => isFlaky)),
    failures: runs.filter((run) => !isRecordedPass(run)).map(locateFailure),
    changes: listChanges(tests, page),
    steps,
    untested: commands.filter(({ id, skipReason }) => skipReason === undefined && !executed.has(id))
      .length,
    skipped,
  };
  return { ...figures, verdict: chooseVerdict(figures) };
}

/** Returns the run whose date stands for the page: its last failure, or else its last run. */
export function findDatingRun({ failures, runs }: PageSummary): CarriedRun | undefined {
  return failures[0]?.run ?? runs[0];
}

/** Returns whether the page, a scenario or a fixture has been edited since a run. */
export function isEditedSince({ changes }: Pick<PageSummary, 'changes'>): boolean {
  return changes.some((change) => outdating.includes(change));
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
  if (isEditedSince({ changes })) return 'outdated';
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

function findLastFailure(tests: readonly TestResult[]): PastResult | undefined {
  return tests
    .flatMap(({ history, pageHistory }) => [...history, ...pageHistory])
    .filter((result) => !isRecordedPass(result))
    .toSorted((a, b) => a.startedAt.localeCompare(b.startedAt))
    .at(-1);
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
  const changes = tests.flatMap((test): Change[] => {
    const isEdited = test.runs.some((run) => (run.pages[page.file]?.digest ?? digest) !== digest);
    const others = test.stale.flatMap(({ kind, file = test.file }) => {
      if (kind === 'page' && file === page.file) return 'steps';
      return kind === 'never-run' ? [] : kind;
    });
    return isEdited ? ['steps', ...others] : others;
  });
  return [...new Set(changes)];
}
