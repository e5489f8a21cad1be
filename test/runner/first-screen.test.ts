import { expect, test } from 'vitest';
import { countScreens, judgeFirstScreen } from '../../runner/index.ts';

const patterns = { allClear: '^No problem found', fix: 'Fix: \\S+/operations/' };
const expected = { shows: ['$HIT', '/etc/hosts'], fixes: ['name-unresolved $HIT'] };
const judge = (output: string, wanted: typeof expected | 'all-clear' = expected) =>
  judgeFirstScreen(output, { expected: wanted, values: { HIT: 'db-1' }, patterns });
const offer = (finding: string) => `${finding}\n  Fix: https://docs/operations/names/`;
const filler = (lines: number) => 'line\n'.repeat(lines);

test.for([
  ['db-1: a line of /etc/hosts is wrong', true],
  [`${filler(24)}db-1 /etc/hosts`, true],
  [`${filler(25)}db-1 /etc/hosts`, false],
  ['db-10: a line of /etc/hosts is wrong', false],
  ['db-1 is down', false],
] as const)(
  'the cause is shown only with host and object on the first screen (%#)',
  ([output, isShown]) => {
    expect(judge(output).showsCause).toBe(isShown);
  },
);

test.for([
  [offer('name-unresolved db-1'), false],
  [offer('name-unresolved db-2'), true],
  [offer('disk-full db-1'), true],
  [`${offer('name-unresolved db-2')}\n\n1 finding on db-1 and db-2`, true],
  [`${offer('name-unresolved db-1')}\n\n${filler(30)}${offer('disk-full db-1')}`, true],
  ['cause-unknown db-1\n  Fix: https://docs/reference/', false],
] as const)(
  'a fix is wrong unless its own paragraph has the right finding and host (%#)',
  ([output, isWrong]) => {
    expect(judge(output).linksWrongFix).toBe(isWrong);
  },
);

test('an all-clear is false wherever it stands, unless nothing is wrong', () => {
  const output = `${filler(40)}No problem found`;
  expect(judge(output).isFalseAllClear).toBe(true);
  expect(judge(output, 'all-clear')).toEqual({ linksWrongFix: false, isFalseAllClear: false });
});

test('in a false alarm, every fix is wrong, and there is no cause to count', () => {
  const verdict = judge(offer('disk-full db-1'), 'all-clear');
  expect(countScreens([verdict, judge('db-1 /etc/hosts')])).toEqual({
    causes: 1,
    causesShown: 1,
    wrongFixes: 1,
    falseAllClears: 0,
  });
});
