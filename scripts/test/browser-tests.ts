// Summarizes Playwright's JSON report. Without failed tests, the run may still have failed: if its servers did not
// start, there is only an error outside of the tests.
import { type Count, summary } from './count.ts';

interface PlaywrightSuite {
  file: string;
  suites?: PlaywrightSuite[];
  specs: {
    title: string;
    tests: {
      status: string;
      annotations?: { type: string; description?: string }[];
      results: { duration?: number; error?: { message?: string } }[];
    }[];
  }[];
}

export interface PlaywrightReport {
  stats: { expected: number; unexpected: number; flaky: number };
  suites: PlaywrightSuite[];
  /** Errors outside of tests. */
  errors: { message?: string }[];
}

/** `exitCode`: undefined if the run was ended by a signal. `isPartial`: of some files, which may all be exhaustive. */
export function countBrowserTests(
  report: PlaywrightReport,
  exitCode: number | undefined,
  isPartial = false,
): Count {
  const failures = [
    ...report.suites.flatMap(failuresIn),
    ...report.errors.map(({ message }) => summary('outside every browser test', message)),
  ];
  const { expected, unexpected, flaky } = report.stats;
  if (failures.length === 0 && exitCode !== 0) failures.push('playwright ended with an error');
  if (failures.length === 0 && expected === 0 && !isPartial)
    failures.push('playwright ran no test');
  const files = report.suites.map(({ file }) => `test/site/${file}`);
  const leftOut = files.flatMap((file) => listLeftOut(report, file));
  // A flaky test counts as failed until its cause is known.
  return {
    passed: expected,
    failed: Math.max(unexpected + flaky, failures.length),
    failures,
    durations: files.map((file) => ({ file, ms: sumDurations(report, file) })),
    ...(leftOut.length > 0 && { leftOut }),
  };
}

function sumDurations(report: PlaywrightReport, file: string): number {
  return listSpecs(report, file)
    .flatMap(({ tests }) => tests.flatMap(({ results }) => results))
    .reduce((sum, { duration = 0 }) => sum + duration, 0);
}

/** `file`: its path from the root. */
export function countBrowserFile(report: PlaywrightReport, file: string): Count {
  const failures = findSuites(report, file).flatMap(failuresIn);
  const tests = listSpecs(report, file).flatMap((spec) => spec.tests);
  const passed = tests.filter(({ status }) => status === 'expected').length;
  const leftOut = listLeftOut(report, file);
  return { passed, failed: failures.length, failures, ...(leftOut.length > 0 && { leftOut }) };
}

/** A test that skips itself gives what the system lacks as its reason. */
function listLeftOut(report: PlaywrightReport, file: string): NonNullable<Count['leftOut']> {
  return listSpecs(report, file).flatMap(({ title, tests }) =>
    tests
      .flatMap(({ annotations = [] }) => annotations.filter(({ type }) => type === 'skip'))
      .map(({ description = '' }) => ({ file, test: title, lacks: description })),
  );
}

function listSpecs(report: PlaywrightReport, file: string): PlaywrightSuite['specs'] {
  const collect = ({ specs, suites = [] }: PlaywrightSuite): PlaywrightSuite['specs'] => [
    ...specs,
    ...suites.flatMap(collect),
  ];
  return findSuites(report, file).flatMap(collect);
}

function findSuites({ suites }: PlaywrightReport, file: string): PlaywrightSuite[] {
  return suites.filter((suite) => `test/site/${suite.file}` === file);
}

function failuresIn(suite: PlaywrightSuite): string[] {
  const own = suite.specs.flatMap((spec) =>
    spec.tests
      .filter((test) => test.status === 'unexpected' || test.status === 'flaky')
      .map((test) =>
        summary(
          `${suite.file} > ${spec.title} (${test.status})`,
          test.results.find((result) => result.error !== undefined)?.error?.message,
        ),
      ),
  );
  return [...own, ...(suite.suites ?? []).flatMap(failuresIn)];
}
