import { expect, test } from 'vitest';
import { describeCount, isGreen, listLeftOut } from '../../scripts/test/count.ts';

const meta = { lacks: 'machines' };
const tests = [{ meta }, { meta, tags: ['full'] }, { meta: {}, tags: ['full'] }, { meta: {} }].map(
  (marks) => ({ fullName: 'it boots', ...marks }),
);

test('a test that lacks its hosts counts as left out, one of the full run only there', () => {
  expect(listLeftOut('a.test.ts', tests, false)).toHaveLength(1);
  expect(listLeftOut('a.test.ts', tests, true)).toHaveLength(2);
});

test('it is named and counted, and fails only a strict run', () => {
  const count = {
    passed: 2,
    failed: 0,
    failures: [],
    leftOut: listLeftOut('a.test.ts', tests, false),
  };
  expect(describeCount(count, [], false)).toMatch(
    /machines: a.test.ts > it boots\n+2 passed, 0 failed, 1 left out$/,
  );
  expect([isGreen(count, false), isGreen(count, true)]).toEqual([true, false]);
});
