// Tests a regular expression with a time limit.
import { runInNewContext } from 'node:vm';
import { regexFlags, regexLimitMs } from './matchers/regex.ts';

/** Undefined on timeout. Runs in a separate context, because only that can be interrupted. */
export function testInTime(pattern: string, text: string): boolean | undefined {
  try {
    const program = 'new RegExp(pattern, regexFlags).test(text)';
    return runInNewContext(
      program,
      { pattern, regexFlags, text },
      { timeout: regexLimitMs },
    ) as boolean;
  } catch (error) {
    // Errors from the other context are instances of another `Error` class.
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return undefined;
    throw error;
  }
}
