// Counts the results that `reporter.ts` sends from vitest.
import { addCounts, type Count, countFailure, listLeftOut, type Marks, summary } from './count.ts';

export interface VitestTest extends Marks {
  status: string;
  failureMessages: string[];
}

/** Of a test file, or of one scenario. */
export interface VitestResult {
  name: string;
  /** What went wrong while it was loaded, or in a hook. */
  message: string;
  assertionResults: VitestTest[];
  /** Only for a file. */
  durationMs?: number;
}

/** A string is an error that belongs to no file. */
export type VitestMessage = VitestResult | string;

export function countResult(result: VitestResult, isFull: boolean): Count {
  const { name, message, assertionResults: tests, durationMs } = result;
  const failures = tests
    .filter(({ status }) => status === 'failed' || status === 'pending')
    .map((test) =>
      summary(`${name} > ${test.fullName}`, test.failureMessages.join('\n') || 'did not finish'),
    );
  if (message !== '') failures.push(summary(name, message));
  const passed = tests.filter(({ status }) => status === 'passed').length;
  const leftOut = listLeftOut(name, tests, isFull);
  const durations = durationMs === undefined ? [] : [{ file: name, ms: durationMs }];
  return { passed, failed: failures.length, failures, leftOut, durations };
}

/** `exitCode`: undefined after a signal. `output`: all that vitest has printed. */
export function countVitest(
  messages: readonly VitestMessage[],
  exitCode: number | undefined,
  isFull: boolean,
  output = '',
): Count {
  const results = messages.filter((message) => typeof message !== 'string');
  const total = addCounts(results.map((result) => countResult(result, isFull)));
  const errors = messages.filter((message) => typeof message === 'string');
  if (exitCode !== 0 && total.failed + errors.length === 0) errors.push(output);
  if (errors.length === 0) return total;
  return addCounts([total, countFailure('vitest ended with an error', errors.join('\n'))]);
}
