// What a failure shows: the place on the page, and a difference of limited size.
import { describe, expect, test } from 'vitest';
import { block, judgeBlocks } from '../../support/judge-page.ts';

const signs = { same: ' ', missing: '-', unexpected: '+', note: '#' };

/** The sample begins on line 10. */
function failure(info: string, sample: string, output: string) {
  const [first] = judgeBlocks(block(info, sample), output).mismatches;
  if (first === undefined) throw new Error('The step has no mismatch');
  const { span, diff, message, expectation } = first;
  return {
    expectation,
    message,
    at: `${span.line}:${span.column}-${span.endLine}:${span.endColumn}`,
    diff: diff.map(({ kind, text }) => `${signs[kind]}${text}`),
  };
}

const numbered = (count: number) =>
  Array.from({ length: count }, (_, at) => `line ${at}\n`).join('');

describe('a text', () => {
  test.each([
    ['a <integer>\nbcd', 'a 1\nx', '11:1-11:4', [' a 1', '-bcd', '+x']],
    ['a\nb', 'a\nb\nc', '11:1-11:1', [' a', ' b', '+c']],
    ['a\n...\nb', 'a\nx', '12:1-12:2', ['#the first 1 lines match', '-b', '+x']],
    ['...\na\nb\n...', 'x\na\ny', '12:1-12:2', ['+x', ' a', '-b', '+y']],
    ['c\na b', 'c\nx\na\tb', '11:1-11:4', [' c', '-a b', '+x', '+a\\tb']],
    ['é', 'e\u0301', '10:1-10:2', ['-\\u{e9}', '+e\\u{301}']],
  ])('%j against %j fails at %s', (sample, output, at, diff) => {
    expect(failure('text expect', sample, output)).toMatchObject({ at, diff });
  });

  test('that may go on shows twenty lines more than the sample has', () => {
    expect(failure('text expect', 'a\n...', numbered(50)).diff).toHaveLength(21);
    expect(failure('text expect', 'a', numbered(50)).diff).toHaveLength(51);
  });

  test('names the first wrong value among the lines that could be meant', () => {
    expect(
      failure('text expect', '...\nlag <integer below 5>\n...', 'x\nlag 7\nlag 8\ny').message,
    ).toBe('Unexpected `7`, expected `<integer below 5>`');
  });
});

test.each([
  ['text expect', 'a', 200, 201],
  ['text expect absent', 'line', 5, 10],
  ['regex expect', 'a', 40, 40],
])('`%s` with `%s` shows %d lines of output, and counts the rest', (info, sample, most, length) => {
  const { diff } = failure(info, sample, numbered(most));
  expect(diff).toHaveLength(length);
  expect(failure(info, sample, numbered(most + 2)).diff).toEqual([...diff, '#2 more lines']);
});

test.each([
  ['text expect', 'a', '…'],
  ['text expect absent', 'x', ''],
  ['regex expect', 'a', ''],
  ['json expect', '1', ''],
])('`%s` with `%s` cuts a line after 400 characters', (info, sample, mark) => {
  const line = 'x'.repeat(400);
  expect(failure(info, sample, line).diff).toContain(`+${line}`);
  expect(failure(info, sample, `${line}x`).diff).toContain(`+${line}${mark}`);
});

describe('a JSON document', () => {
  const sample =
    '{\n "a": [\n  1,\n  {\n   "b c": 2\n  }\n ],\n "d": [],\n "e": ["...",\n  3,\n  4]\n}';
  const right = { a: [1, { 'b c': 2 }], d: [], e: [3, 4] };

  test.each([
    [{ a: 0 }, '11:1-11:8', ['-$.a: an array', '+$.a: 0']],
    [{ a: undefined }, '11:1-11:8', ['-$.a: an array']],
    [{ a: [0, right.a[1]] }, '12:1-12:5', ['-$.a[0]: 1', '+$.a[0]: 0']],
    [{ a: [1] }, '13:1-13:4', ['-$.a[1]: an object']],
    [{ a: [1, {}] }, '14:1-14:12', ['-$.a[1]["b c"]: 2']],
    [{ a: [...right.a, 5, 6] }, '13:1-13:4', ['+$.a[2]: 5', '+$.a[3]: 6']],
    [{ d: [{ x: 1, y: [2, 3] }] }, '17:1-17:10', ['+$.d[0]: {"x":1,"y":[2,3]}']],
    [{ e: [0, 0, 3, 5] }, '20:1-20:5', ['-$.e[3]: 4', '+$.e[3]: 5']],
    [{ e: [3] }, '20:1-20:5', ['-$.e[1]: 4']],
  ])('with %j fails at %s', (change, at, diff) => {
    const output = JSON.stringify({ ...right, ...change });
    expect(failure('json expect', sample, output)).toMatchObject({ expectation: 'json', at, diff });
  });

  test('is compared with the first of the items that come closest', () => {
    const output = '[{"a":0,"b":0},{"a":1,"b":0},{"a":0,"b":1},{"a":0,"b":0}]';
    expect(failure('json expect', '["...",{"a":1,"b":1},"..."]', output).message).toBe(
      'Unexpected `0` at `$[1].b`, expected `1`',
    );
  });

  test('shows fifty differences, and counts the rest', () => {
    const diffFor = (count: number) =>
      failure('json expect', '[]', JSON.stringify(Array(count).fill(0))).diff;
    expect(diffFor(50)).toHaveLength(50);
    expect(diffFor(52)).toEqual([...diffFor(50), '#2 more differences']);
  });

  test('cuts a long value', () => {
    expect(failure('json expect', '1', `"${'x'.repeat(500)}"`).diff[1]).toBe(
      `+$: "${'x'.repeat(399)}…`,
    );
  });

  test.each([
    ['[', ']'],
    ['{"flat":0,"deep":', '}'],
  ])('may be nested 500 levels deep in %s%s', (open, close) => {
    const nested = (levels: number) => `${open.repeat(levels)}0${close.repeat(levels)}`;
    expect(judgeBlocks(block('json expect', '"<any>"'), nested(500)).outcome).toBe('pass');
    expect(failure('json expect', '"<any>"', nested(501)).diff.at(-1)).toBe(
      '#nested deeper than 500 levels',
    );
  });

  test.each([
    [' \n', 'empty output'],
    ['1\nx\n', 'output `1\\nx`'],
    ['1\n \n2\n', '2 JSON documents'],
    ['[0,{"a":{},"b":[],"a":1}]', 'second member `$[1].a`'],
  ])('is missing in %j', (output, found) => {
    expect(failure('json expect', '1', output).message).toBe(
      `Unexpected ${found}, expected one JSON document`,
    );
  });
});
