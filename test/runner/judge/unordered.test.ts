// A sample with the word `unordered`, in a run and for a paste.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findJudgedLines } from '../../../runner/judge/judged-lines.ts';
import { examineBlocks } from '../../support/examine-page.ts';
import {
  block,
  complaintsAbout,
  judgeBlocks,
  parseStep,
  verdictLine,
} from '../../support/judge-page.ts';
import { createReader } from '../incident/reader.ts';

const unordered = (sample: string) => block('text expect unordered', sample);
const judge = (sample: string, output: string) => judgeBlocks(unordered(sample), output);

test.for([
  ['rows in another order', 'a\nb\nc', 'c\na\nb'],
  ['a row that an earlier line fits too', '<word> 1\na <integer>', 'a 1\nb 1'],
  ['other rows for `...`', 'b\n...\na', 'x\na\ny\nb\nz'],
  ['each table by itself', 'a\nb\n\nc\nd', 'b\na\n\nd\nc'],
] as const)('%s: the output matches', ([, sample, output]) => {
  expect(judge(sample, output).reason).toBeUndefined();
});

test.for([
  ['a\na', 'a', 'The output lacks a line `a`'],
  ['a', 'a\na', 'Unexpected line `a`, expected only the rows of the sample'],
  ['a <integer below 5>\nb', 'b\na 7', 'Unexpected `7`, expected `<integer below 5>`'],
  ['a\n\nb', 'b\n\na', 'The output lacks a line `a`'],
  [' n\n----\n a', ' a\n----\n n', 'The output lacks a line `n`'],
  ['a\n...', '', 'The output lacks a line `a`'],
] as const)('%j does not match %j', ([sample, output, reason]) => {
  expect(verdictLine(judge(sample, output))).toBe(`fail: ${reason}`);
});

function listOrders(lines: readonly string[]): readonly (readonly string[])[] {
  if (lines.length === 0) return [[]];
  return lines.flatMap((line, at) =>
    listOrders(lines.toSpliced(at, 1)).map((others) => [line, ...others]),
  );
}

test('it matches exactly if the same sample without the word matches some order of the output', async () => {
  const rows = (names: readonly string[], numbers: readonly string[]) =>
    fc.array(
      fc.tuple(fc.constantFrom(...names), fc.constantFrom(...numbers)).map((row) => row.join(' ')),
      { minLength: 3, maxLength: 4 },
    );
  const samples = rows(['a', 'b', '<word>', '<word>'], ['1', '<integer>', '<integer above 1>']);
  await fc.assert(
    fc.property(samples, rows(['a', 'b'], ['1', '2']), (sample, output) => {
      const fits = (order: readonly string[]) =>
        judgeBlocks(block('text expect', ...sample), order.join('\n')).outcome === 'pass';
      const { outcome } = judge(sample.join('\n'), output.join('\n'));
      expect(outcome).toBe(listOrders(output).some(fits) ? 'pass' : 'fail');
    }),
  );
});

const roles = '<STANDBY word> | replica\n<LEADER word> | primary';

test('a pasted table captures from whichever row fits', async () => {
  const body = block('bash name=it risk=read-only', 'roles') + unordered(roles);
  expect(await createReader([body]).paste('it', 'db-a | primary\ndb-b | replica\n')).toMatchObject([
    { outcome: 'pass', captured: { LEADER: 'db-a', STANDBY: 'db-b' } },
  ]);
});

test('`vacuity` tells a sample that can fail from one that cannot', () => {
  expect(examineBlocks(unordered('b\na'), 'a\nb\n')).toEqual([
    'b: fails against another word in line 1',
  ]);
  expect(examineBlocks(unordered('...'), 'a\n')).toEqual([expect.stringContaining('VACUOUS')]);
});

test('all rows that were judged are marked', () => {
  const step = parseStep(unordered('b\na\n...'));
  expect(findJudgedLines(step, ['a', 'x', 'b'], {})).toEqual(new Set([0, 2, -1]));
});

test.for([
  [unordered('<A word>\n<$A>'), 'Unexpected `$A` in the `unordered` block that captures it'],
  [block('json expect unordered', '[]'), 'Unexpected `unordered` on `json`'],
  [block('text expect absent unordered', 'a'), 'Unexpected `unordered` beside `absent`'],
  [block('text unordered', 'a'), 'Unexpected `unordered` without `expect`'],
] as const)('%j is refused', ([below, message]) => {
  expect(complaintsAbout(block('bash', 'true') + below)).toEqual([
    expect.stringContaining(message),
  ]);
});
