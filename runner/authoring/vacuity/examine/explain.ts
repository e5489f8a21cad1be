// Explains why an assertion cannot fail, and how to improve it.
import type { Expectation } from '../../../model/expectation.ts';
import type { Assertion } from './assertion.ts';
import { longestMs } from './limits.ts';
import type { Seen } from './seen.ts';

export interface Explanation {
  /** Completes *Unexpected assertion that cannot fail: …*. */
  readonly reason: string;
  /** One suggested action. */
  readonly hint: string;
}

export function explain(
  { expectation, source }: Assertion,
  seen: Seen,
  tried: number,
): Explanation {
  const shown = `\`${source}\``;
  switch (expectation.kind) {
    case 'text':
      return {
        reason: '`...` alone matches any output, even none',
        hint: 'write a line that only the correct output contains; `...` stands for the lines around it',
      };
    case 'regex':
      return {
        reason: `the expression matched each of ${tried} other outputs`,
        hint: 'write a word or a number that only the correct output contains',
      };
    case 'jq':
      return {
        reason: `${shown} was true for each of ${tried} other documents`,
        hint: 'compare a value of the output, such as `.count == 3`',
      };
    case 'absent':
      return {
        reason: `no line can contain ${shown}`,
        hint: 'write text that the output would contain if the step had failed',
      };
    case 'duration':
      return explainDuration(expectation, seen);
    case 'json':
    case 'exit-code':
      return {
        reason: `${shown} passed for each of ${tried} counter-observations`,
        hint: 'write a value that only the correct output contains',
      };
  }
}

function explainDuration(
  { source }: Extract<Expectation, { kind: 'duration' }>,
  { step }: Seen,
): Explanation {
  const longest = longestMs(step);
  return {
    reason: `\`${source}\` passes for every duration from 0 to the step's ${longest.name}, which stops the step`,
    hint: 'write a limit that a slow step would exceed',
  };
}
