import { expect, test } from 'vitest';
import { findReviewProblem } from '../../runner/model/review.ts';
import { runbookFactsSchema } from '../../runner/page/parse/front-matter.ts';

const now = Date.parse('2026-11-30T23:00:00Z');

test.for([
  ['2026-10-31', undefined],
  ['2026-10-30', 'overdue'],
  ['2026-12-01', undefined],
  ['2062-11-30', 'future'],
] as const)(
  'with an interval of 30 days, a review of %s has the problem %s',
  ([reviewed, problem]) => {
    expect(findReviewProblem({ reviewed }, 30, now)).toBe(problem);
  },
);

test('a page without a review is due only if the config sets an interval', () => {
  expect(findReviewProblem({}, 30, now)).toBe('never');
  expect(findReviewProblem({}, undefined, now)).toBeUndefined();
});

test("the date of a review is the same from the runner's and from the site's reader of YAML", () => {
  for (const reviewed of ['2026-11-03', new Date('2026-11-03')])
    expect(runbookFactsSchema.parse({ reviewed }).reviewed).toBe('2026-11-03');
  expect(runbookFactsSchema.safeParse({ reviewed: '2026-02-30' }).success).toBe(false);
});
