import { expect, test } from 'vitest';
import { countLeftOut } from '../../scripts/test/count.ts';

const meta = { lacksHosts: true };
const tests = [{ meta }, { meta, tags: ['full'] }, { meta: {}, tags: ['full'] }, { meta: {} }];

test('a test that lacks its hosts counts as left out, one of the full run only there', () => {
  expect(countLeftOut(tests, false)).toBe(1);
  expect(countLeftOut(tests, true)).toBe(2);
});
