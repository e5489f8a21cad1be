// Values at the edges of their types and conditions.
import { expect, test } from 'vitest';
import { block, judgeBlocks } from '../../support/judge-page.ts';

test.each([
  ['list', '["db-a","db-b",3]', 'db-a db-b 3'],
  ['list', '"db-a, db-b"', 'db-a, db-b'],
  ['list', '["db-a","two words"]', undefined],
  ['list', '[["db-a"]]', undefined],
  ['list', '3', undefined],
  ['any', '["a"]', '["a"]'],
  ['string', '""', ''],
  ['string', '3', undefined],
  ['number', '"3"', undefined],
  ['boolean', '"true"', undefined],
  ['bytes', '512', '512'],
  ['bytes', '"many"', undefined],
  ['word', '3', undefined],
])('`<V %s>` in the JSON %s captures %j', (type, output, value) => {
  expect(judgeBlocks(block('json expect', `"<V ${type}>"`), output).captured['V']).toBe(value);
});

test.each([
  ['<V list> are up', 'a b are up', 'a b'],
  ['<V string>!', 'a b!', 'a b'],
  ['<V secret> <any>', 'a b c', 'a'],
  ['<V secret>', 'a b', undefined],
  ['<V word>', 'a\u00a0b', undefined],
  ['<V word>', 'né', 'né'],
  ['<V bytes> B free', '512 B free', '512'],
  ['<V bytes> free', '512 B free', '512 B'],
  ['<V integer> up  ', '3 up', '3'],
  ['<V integer>  ', '3', '3'],
  ['<V integer>\n \n', '3', '3'],
])('%j in the text %j captures %j', (sample, output, value) => {
  expect(judgeBlocks(block('text expect', sample), output).captured['V']).toBe(value);
});

test.each([
  ['above $A', 'fail'],
  ['between 1 and $A', 'fail'],
  ['other than $A', 'pass'],
])('`%s` with a variable that is no number: %s', (condition, outcome) => {
  const printed = { stdout: '3', variables: { A: 'none' } };
  expect(judgeBlocks(block('text expect', `<integer ${condition}>`), printed).outcome).toBe(
    outcome,
  );
});

test('a JSON value that differs from a variable is shown beside it', () => {
  const sample = block('json expect', '{"id": "<$A>"}');
  const reasonWith = (variables: Record<string, string>) =>
    judgeBlocks(sample, { stdout: '{"id":"a"}', variables }).reason;
  expect(reasonWith({ A: 'a' })).toBeUndefined();
  expect(reasonWith({ A: 'b' })).toBe('Unexpected `a` at `$.id`, expected `<$A>` which is `b`');
  expect(reasonWith({})).toMatch(/^Unexpected use of `\$A`/);
});

test.each([
  ['text', 'ready\n...', 'error\nready'],
  ['text', 'ready', 'error\nready'],
  ['text', 'state:<any>', 'state:'],
  ['json', '[1, "..."]', '[0, 1]'],
  ['json', '1', '1e999999999999'],
])('the %s %j does not accept %j', (language, sample, output) => {
  expect(judgeBlocks(block(`${language} expect`, sample), output).outcome).toBe('fail');
});

test('the first item that fits between two `...` is captured, and only named values are', () => {
  const sample = block('json expect', '["...", "<V integer above 1>", "...", "<any>"]');
  expect(judgeBlocks(sample, '[1, 2, 3, 4]').captured).toEqual({ V: '2' });
});

test('a word ends at a no-break space', () => {
  expect(judgeBlocks(block('text expect absent', 'lost <word>'), 'lost a\u00a0b').outcome).toBe(
    'fail',
  );
});

test('a failure is not cancelled out by a row that cannot be judged', () => {
  const table = '| If it reports | Then |\n| --- | --- |\n| `<$GONE>` | Continue |\n';
  expect(judgeBlocks(block('text expect', 'a') + table, 'b').outcome).toBe('fail');
});
