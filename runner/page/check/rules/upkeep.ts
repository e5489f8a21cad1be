// What a team's config asks of the front matter of its runbooks: certain keys, and a recent review.
import { findReviewProblem, type RequirableKey } from '../../../model/review.ts';
import type { Runbook } from '../../../model/runbook.ts';
import type { SourceSpan } from '../../../model/source.ts';
import { lineSpan, type Violation } from '../rule.ts';

export function* findMissingKeys(
  { runbook: facts }: Runbook,
  lines: readonly string[],
  required: readonly RequirableKey[],
): Iterable<Violation> {
  for (const key of required.filter((each) => facts && facts[each] === undefined)) {
    yield {
      code: 'check/required-key',
      span: findKey(lines, 'runbook'),
      message: `Missing key: add \`${key}\` below \`runbook\`, because \`requiredKeys\` in the config lists it`,
    };
  }
}

export function* findOverdueReview(
  { runbook: facts }: Runbook,
  lines: readonly string[],
  intervalDays: number,
  now: number,
): Iterable<Violation> {
  const problem = facts && findReviewProblem(facts, intervalDays, now);
  if (problem === undefined) return;
  const messages = {
    never: `The page has no review, expected one in the last ${intervalDays} days`,
    overdue: `The review of \`${facts?.reviewed}\` is older than ${intervalDays} days`,
    future: `The review of \`${facts?.reviewed}\` is in the future`,
  };
  yield {
    code: 'check/review-overdue',
    span: findKey(lines, problem === 'never' ? 'runbook' : 'reviewed'),
    message: messages[problem],
    hint: `${facts?.owner ? `ask \`${facts.owner}\` to ` : ''}read the page, and write that day as \`reviewed: YYYY-MM-DD\` below \`runbook\``,
  };
}

function findKey(lines: readonly string[], key: string): SourceSpan {
  const form = new RegExp(`\\b${key}["']?\\s*:`);
  return lineSpan(lines, Math.max(lines.findIndex((text) => form.test(text)) + 1, 1));
}
