// A row sees output as a person at a terminal does, in the runner and in the browser.
import { expect, test } from 'vitest';
import { judgePasted } from '../../../runner/judge/judge-pasted.ts';
import { allSteps } from '../../../runner/model/outline.ts';
import { judgeBlocks } from '../../support/judge-page.ts';
import { pageOf, parsePage } from '../page/check/pages.ts';

const tableOf = (row: string, then = 'Continue', otherwise = 'Stop'): string =>
  `| If it reports | Then |\n| --- | --- |\n| \`${row}\` | ${then} |\n| anything else | ${otherwise} |\n`;

async function findRows(row: string, output: string): Promise<readonly unknown[]> {
  const [step] = allSteps(parsePage(pageOf([['bash', 'look'], tableOf(row)])));
  return [judgeBlocks(tableOf(row), output).row, step && (await judgePasted(step, output, {})).row];
}

test.each([
  ...[
    '1,500',
    '1,500,000',
    '1,50,000',
    "1'500",
    '1’500',
    '1\u202f500',
    '1\u00a0500',
    '1,5',
    '1:30',
    '1,500ms',
    '1\x1b[1m500',
  ].map((number) => ['lag <integer below 10>', `lag ${number}`]),
  ['lag <number below 10>', 'lag 1.500,25'],
  ['lag <integer below 10><any>', 'lag 1,500 rows'],
  ['lag <integer below 10><any>', 'lag 1.500 rows'],
  ['<integer below 10> behind', '1,005 behind'],
  ['<integer above 0> left', '\u22125 left'],
  ['<percent below 10%>', 'uses 99,5%'],
  ['<bytes below 1 GB> used', '1,024 MB used'],
  ['<duration below 10m> ago', '2h 5m ago'],
  ['lag 0', 'lag 0,5'],
  ['500 left', '1,500 left'],
  ['ready', 'ready\r\x1b[Kfailed'],
  ['ready', 'ready\n\x1b[1A\x1b[2Kfailed'],
  ['ready', '\x1b]0;ready\x07failed'],
  ['ready', 'ready\x1b[0m-not'],
])('the row `%s` does not match %j', async (row, output) => {
  expect(await findRows(row, output)).toEqual([1, 1]);
});

test.each([
  ['lag <integer below 10>', 'lag 1, 500 rows'],
  ['lag <integer below 10>', 'lag 1 500'],
  ['lag 1,500', 'lag 1,500'],
  ['<integer>,<integer>', '1,500'],
  ['2', 'nodes 1,2,3'],
  ['9090', 'ports 8080,9090'],
  ['10.0.0.1', '10.0.0.1,100.0.0.2'],
  ['10.0.0.1', '10.0.0.1:22'],
  ['db-1', 'db-1:22'],
  ['ready <integer>', 'ready 3/5'],
  ['nginx', 'nginx\0-g'],
  ...[
    'state: \x1b[31mfailed\x1b[0m',
    'state: \x1b[38:5:1m\x1b[Kfailed\x1b(B\x1b[m\x0f',
    'state: \x1b]8;;https://a.example\x1b\\failed\x1b]8;;\x07',
    'state: f\bfa\bai\bil\ble\bed\bd',
    'state:\x1b[20Gfailed',
    'state:\u00a0fai\u200bled\r\n',
    'still working on it\rstate: failed',
    '\x1b]0;cut off\nstate: failed',
  ].map((output) => ['state: failed', output]),
])('the row `%s` matches %j', async (row, output) => {
  expect(await findRows(row, output)).toEqual([0, 0]);
});

test.each([
  ['lag <integer above 10>', 'lag 1,500'],
  ['lag <integer above 10>', 'lag 15,000'],
  ['443', 'closed: 80,443'],
])('`anything else` does not continue past `%s`, which may mean %j', (row, output) => {
  expect(judgeBlocks(tableOf(row, 'Stop', 'Continue'), output).reason).toContain('separators');
});

test('a row captures a value without its colour, and colour alone is nothing', () => {
  expect(judgeBlocks(tableOf('on <N word>'), 'on \x1b[1mdb\x1b[0m').captured).toEqual({ N: 'db' });
  expect(judgeBlocks(tableOf('x').replace('`x`', 'nothing'), '\x1b[0m\n').row).toBe(0);
});

test('colour does not hide a line that must be absent', () => {
  const block = '```text expect absent\nstate: failed\n```\n';
  expect(judgeBlocks(block, 'state: \x1b[31mfailed\x1b[0m').outcome).toBe('fail');
});
