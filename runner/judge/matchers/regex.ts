// Matches the whole output against a regular expression.
import { escapeControls } from '../../model/escape-controls.ts';
import type { Expectation } from '../../model/expectation.ts';
import type { DiffLine } from '../../model/verdict.ts';
import { quoteValue } from '../printable.ts';
import { type MatchResult, match } from './match-result.ts';
import { outputLines } from './output-lines.ts';

type RegexExpectation = Extract<Expectation, { kind: 'regex' }>;

/** Catastrophic backtracking could take forever; for other expressions this is enough. */
export const regexLimitMs = 1000;
export const regexFlags = 'msu';
const shownOutputLinesMax = 40;

/** Undefined on timeout. */
export type TestRegex = (pattern: string, text: string) => boolean | undefined;

export function matchRegex(
  expectation: RegexExpectation,
  output: Uint8Array,
  test: TestRegex,
): MatchResult {
  const lines = outputLines(output);
  const text = lines.join('\n');
  const pattern = quoteValue(expectation.pattern, 80);
  const whole = test(`(?<![^])(?:${expectation.pattern})(?![^])`, text);
  if (whole === true) return match;
  if (whole === undefined) {
    return {
      unjudged: `Unexpected time over \`${regexLimitMs / 1000}s\` to match ${pattern}, expected an expression without nested repetitions such as \`(a+)+\``,
    };
  }
  const found = text === '' ? 'empty output' : `output ${quoteValue(text, 80)}`;
  const message = `Unexpected ${found}, expected it to match ${pattern}`;
  const diff: DiffLine[] = lines
    .slice(0, shownOutputLinesMax)
    .map((line) => ({ kind: 'unexpected', text: escapeControls(line).slice(0, 400) }));
  const left = lines.length - shownOutputLinesMax;
  if (left > 0) diff.push({ kind: 'note', text: `${left} more lines` });
  if (test(expectation.pattern, text) === true) {
    diff.push({
      kind: 'note',
      text: 'only part of the output matches, but the expression must match all of it',
    });
  }
  return { mismatches: [{ expectation: 'regex', span: expectation.span, message, diff }] };
}
