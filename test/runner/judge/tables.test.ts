// A sample of a table holds whatever its padding is, in a run and for a paste.
import { expect, test } from 'vitest';
import { block, judgeBlocks, stepsOf } from '../../support/judge-page.ts';
import { createReader } from '../incident/reader.ts';

const judge = (sample: string, output: string) => judgeBlocks(block('text expect', sample), output);

const slots = ' slot | wal | pid\n------+-----+-----\n <SLOT any> | <bytes below 1 GB> |\n(1 row)';
const printSlots = (row: string) =>
  `   slot    |  wal   | pid \n-----------+--------+-----\n${row}\n(1 row)\n\n`;

test.for([
  ['psql', slots, printSlots(' reports   |  16 MB |    ')],
  ['one column', ' count\n-------\n <integer below 9>', ' count \n-------\n     5'],
  ['a row alone', '...\n t | <integer>\n...', ' a    | b\n t    |   5\n'],
  ['a null for `<any>`', ' a | <any> | c', ' a |    | c'],
  ['a value with a bar', ' <any> | 5', ' a | b   |   5'],
  ['a record', '-[ RECORD 1 ]---\nstate | <word>', '-[ RECORD 1 ]-+------\nstate         | idle'],
  ['mysql', '+---+\n| n |\n+---+\n| <integer> |', '+-------+\n| n     |\n+-------+\n| 12345 |'],
  ['a cell of two lines', ' a+| 1\n b |', ' a    +|  1\n b     |'],
  ['pip', 'Name Version\n---- -------\nsix <word>', 'Name   Version\n------ -------\nsix    1.17'],
  ['a title', ' Disks\n------\nsda  <word>', ' Disks\n------\nsda      8G'],
  ['quoted cells', '"<any>"  "b c"  "<any>"', '"a"     "b c"     "d"'],
  ['letters', 'a  1\nb  <integer>', 'a    1\nb   22'],
  ['kubectl', 'NAME  READY\n<word> 1/1', 'NAME          READY\nweb-5d8f7-x   1/1'],
  [
    'df',
    'Size  Used Use%\n<word> <word> <percent below 90%>',
    ' Size  Used Use%\n 252G   18G   8%',
  ],
] as const)('a table of %s matches with any padding', ([, sample, output]) => {
  expect(judge(sample, output).reason).toBeUndefined();
});

test.for([
  ['a value above its limit', slots, printSlots(' reports   |   2 GB |    ')],
  ['a value in an empty cell', slots, printSlots(' reports   |  16 MB | 123')],
  ['an empty cell for a capture', slots, printSlots('           |  16 MB |    ')],
  ['a value in the next cell', ' a | | c', ' | a | c'],
  ['other blanks inside a cell', ' night ops | 1', ' night  ops | 1'],
  ['other blanks in the only column', ' team\n------\n a b', ' team\n------\n a  b'],
  ['other blanks beside a value with a bar', ' a b | <any>', ' a  b | c | d'],
  ['a flag in another column', 'M  <word>', ' M a.txt'],
  ['another column', '---+---', '---+---+---'],
  ['words without a blank', 'NAME  READY', 'NAMEREADY'],
  ['other blanks outside a table', 'a b', 'a  b'],
  ['another indentation in YAML', '---\na:\n  b: 1', '---\na:\nb: 1'],
] as const)('%s does not match', ([, sample, output]) => {
  expect(judge(sample, output).outcome).toBe('fail');
});

test('a capture has its own blanks, and none of the padding', () => {
  expect(judge(slots, printSlots(' a  b      |  16 MB |')).captured).toEqual({ SLOT: 'a  b' });
  expect(judge('<NAME any>  Ready', 'a  b      Ready').captured).toEqual({ NAME: 'a  b' });
});

const query = 'SELECT slot, wal, pid\nFROM slots;';
const body = block('sql name=it risk=read-only', query) + block('text expect', slots);
const rows = printSlots(' reports   |  16 MB |    ');

test.for([
  ['without its first blanks', rows.trim()],
  ['with the prompts of psql', `shop=# SELECT slot, wal, pid\nshop-# FROM slots;\n${rows}shop=# `],
  ['with only the next prompt', `${rows}shop=> `],
] as const)('a table that is pasted %s passes', async ([, pasted]) => {
  expect(await createReader([body]).paste('it', pasted)).toMatchObject([
    { outcome: 'pass', captured: { SLOT: 'reports' } },
  ]);
});

test('an undo goes to the client of its change', () => {
  const [step] = stepsOf(
    block('sql client=replica risk=mutating', 'SELECT 1;') + block('sql undo', 'SELECT 2;'),
  );
  expect(step?.undo).toMatchObject({ language: 'sql', client: 'replica' });
});
