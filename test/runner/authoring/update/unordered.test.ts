import { expect, test } from 'vitest';
import { sample, sampleOf, updatePage } from './update-page.ts';

async function update(before: readonly string[], output: readonly string[]) {
  const page = sample('text', ...before).replace('text expect', 'text expect unordered');
  const { text, decisions } = await updatePage(page, [`${output.join('\n')}\n`]);
  return { after: sampleOf(text), decisions };
}

const heading = [' slot | state', '------+------'];

test.for([
  ['stays if only the order differs', ['a', 'b'], ['b', 'a'], ['a', 'b']],
  ['loses a row that is gone', ['a', 'b', 'c'], ['c', 'a'], ['a', 'c']],
  [
    'keeps its order and its placeholders when a row changes',
    ['db-a <integer> is up', 'db-b <integer> is up'],
    ['db-b 7 is up', 'db-a 5 is down'],
    ['db-a <integer> is down', 'db-b <integer> is up'],
  ],
  [
    'gets a new row between its heading and its count',
    [...heading, ' a | idle', ' b | <word>', '(2 rows)'],
    [...heading, ' c | lost', ' b | busy', ' a | idle', '(3 rows)'],
    [...heading, ' c | lost', ' a | idle', ' b | <word>', '(3 rows)'],
  ],
  [
    'gets none of the rows for which `...` stands',
    ['db-a is up', 'db-b is up', '...'],
    ['other', 'db-b is not up', 'db-a is up'],
    ['db-a is up', 'db-b is not up', '...'],
  ],
] as const)('an unordered sample %s', async ([, before, output, after]) => {
  expect(await update(before, output)).toEqual({ after, decisions: [] });
});

test('an unordered sample keeps a limit that does not hold, and leaves it to the writer', async () => {
  const before = ['db-a lags <duration below 5m>', 'db-b is up'];
  expect(await update(before, ['db-b is up', 'db-a lags 1 day 00:03:00'])).toEqual({
    after: before,
    decisions: ['13 look: Unexpected `1 day 00:03:00`, expected `<duration below 5m>`'],
  });
});
