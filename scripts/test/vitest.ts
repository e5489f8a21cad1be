// Summarizes the JSON report of vitest.
import path from 'node:path';
import { type Count, countLeftOut, type Marks, summary } from './count.ts';

export interface VitestReport {
  numPassedTests: number;
  numFailedTests: number;
  testResults: {
    name: string;
    status: string;
    message: string;
    assertionResults: ({ fullName: string; status: string; failureMessages: string[] } & Marks)[];
  }[];
}

/** `exitCode`: undefined if the run was ended by a signal. */
export function countVitest(
  report: VitestReport,
  exitCode: number | undefined,
  isFull: boolean,
): Count {
  const passedFiles = new Map<string, number>();
  const failures = report.testResults.flatMap(({ assertionResults: tests, ...result }) => {
    const name = path.relative(process.cwd(), result.name);
    const failed = tests.filter((test) => test.status === 'failed');
    // A file that cannot be loaded has no test results.
    if (failed.length === 0 && result.status === 'failed') return [summary(name, result.message)];
    // One that lacks its hosts is asked again each time, because they may have come since.
    const isWhole = countLeftOut(tests, isFull) === 0 && !tests.some((t) => t.status === 'pending');
    if (failed.length === 0 && isWhole)
      passedFiles.set(name, tests.filter((test) => test.status === 'passed').length);
    return failed.map((test) => summary(`${name} > ${test.fullName}`, test.failureMessages[0]));
  });
  // Errors outside of tests only show in the exit code, and may belong to any file.
  if (exitCode !== 0 && failures.length === 0) {
    failures.push('vitest ended with an error');
    passedFiles.clear();
  }
  return {
    passed: report.numPassedTests,
    failed: Math.max(report.numFailedTests, failures.length),
    leftOut: countLeftOut(
      report.testResults.flatMap((result) => result.assertionResults),
      isFull,
    ),
    failures,
    passedFiles,
  };
}
