// Decides how much of what the steps have printed gets onto the site. The reason of a failure quotes output too.
import {
  type CarriedRun,
  createMasker,
  type DrillResult,
  escapeControls,
  joinStreams,
  type RecordedStep,
  type TestResult,
} from '../../runner/index.ts';

type Masker = ReturnType<typeof createMasker>;
type Visit = NonNullable<CarriedRun['trace']>['visits'][number];

/** Returns the results as they may be published. `hasExamples` is `site.examples` of the config. */
export function publishResults(
  results: readonly TestResult[],
  hasExamples: boolean,
): readonly TestResult[] {
  // A release that masked less may have written the record.
  const masker = hasExamples ? createMasker() : undefined;
  return results.map((test) => ({
    ...test,
    runs: test.runs.map((run) => publishRun(run, masker)),
  }));
}

/** Without a masker, all output is left out. */
function publishRun(run: CarriedRun, masker: Masker | undefined): CarriedRun {
  const { failure, trace } = run;
  const pages = Object.entries(run.pages).map(([file, page]) => [
    file,
    { ...page, steps: page.steps.map((step) => publishStep(step, masker)) },
  ]);
  return {
    ...run,
    pages: Object.fromEntries(pages),
    failure: failure && { ...failure, reason: failure.reason && masker?.mask(failure.reason) },
    trace: trace && {
      values: {},
      visits: trace.visits.map((visit) => publishVisit(visit, masker)),
      undos: trace.undos,
    },
  };
}

/** The output of a visit can serve as an example, unless the tool has refused or the record has masked a part of it. */
function publishVisit(visit: Visit, masker: Masker | undefined): Visit {
  const { file, id, command, checks, ms, output, row } = visit;
  const bare = { file, id, command, checks, ms };
  const isAnswer = visit.refusal === undefined && visit.noAnswer === undefined;
  if (masker === undefined || output === undefined || output.isMasked || !isAnswer) return bare;
  return {
    ...bare,
    row,
    output: { stdout: masker.mask(escapeControls(joinStreams(output))) },
    values: maskValues({ ...visit.values, ...visit.captured }, masker),
  };
}

function maskValues(values: Readonly<Record<string, string>>, masker: Masker) {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, masker.maskValue(name, value)]),
  );
}

function publishStep(
  { example, changed, ...step }: RecordedStep,
  masker: Masker | undefined,
): RecordedStep {
  if (masker === undefined || example === undefined) return step;
  return {
    ...step,
    example: { output: masker.mask(example.output), values: maskValues(example.values, masker) },
    changed: changed?.map((change) => ({
      ...change,
      host: masker.mask(change.host),
      object: masker.mask(change.object),
      diff: change.diff.map((line) => masker.mask(line)),
    })),
  };
}

/** The problem of a drill may end with the reason of a failed step, behind a colon. */
export function publishDrills(
  drills: readonly DrillResult[],
  hasExamples: boolean,
): readonly DrillResult[] {
  if (hasExamples) return drills;
  return drills.map((drill) => ({
    ...drill,
    problems: drill.problems.map((problem) => problem.replace(/: .*/s, '')),
  }));
}
