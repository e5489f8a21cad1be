// A command that could not ask must not be read as an answer.
import { expect, test } from 'vitest';
import { chooseRow, listComplaints } from '../../../runner/judge/no-answer.ts';
import { observe, type Printed, parseStep } from '../../support/judge-page.ts';

const refused = 'ssh: connect to host db-a port 22: Connection refused';
const usual = ['no answer | Stop', 'anything else | Continue'];

function choose(rows: string[], printed: Printed, step = {}, more = {}) {
  const table = ['If it reports | Then', '--- | ---', ...rows].map((row) => `| ${row} |\n`);
  const { decision } = parseStep(table.join(''));
  if (decision === undefined) throw new Error('no table');
  return chooseRow(decision, { code: 'ask', ...step }, { ...observe(printed), ...more }, {});
}

test.each([
  'connection to server at db-a failed',
  "Couldn't resolve host",
  'could not connect',
  'cannot reach db-a',
  'read: i/o timeout',
  'connect ECONNREFUSED',
  'sh: 12: redis-cli: not found',
  'ask: command not found',
])('%j is no answer, unless the command then succeeds with output', (stderr) => {
  expect(choose(usual, { stderr }).row).toBe(0);
  expect(choose(usual, { stderr, stdout: 'up', exitCode: 1 }).row).toBe(0);
  expect(choose(usual, { stderr, stdout: 'up' }).row).toBe(1);
});

test.each([
  refused,
  'curl: (7) Failed',
  'curl: (56) Recv failure',
  'The connection to the server db-a:6443 was refused',
  'ERROR 2003 (HY000)',
  'bash: ask: command not found',
  'ops@db-a: Permission denied (publickey).',
])('%j on standard output is no answer, unless a log quotes it', (line) => {
  expect(choose(usual, { stdout: `a\nb\n${line}` }).row).toBe(0);
  expect(choose(usual, { stdout: `a\nb\nc\n${line}` }).row).toBe(1);
  expect(listComplaints(line)).toEqual([expect.stringContaining(line)]);
  expect(listComplaints(`Jan 1 ${line}`)).toEqual([]);
});

test.each([
  [124, {}, 0],
  [255, {}, 0],
  [255, { expectedCode: 255 }, 1],
  [7, { code: 'curl db-a' }, 0],
  [22, { code: 'curl db-a' }, 1],
  [7, {}, 1],
])('a silent exit code %d of %j leads to row %d', (exitCode, step, row) => {
  expect(choose(usual, { exitCode }, step).row).toBe(row);
});

test.each([
  { pipeCodes: [255, 0] },
  { failed: [{ exitCode: 124 }] },
  { missing: { exitCode: 127 } },
])('a failure before the last command counts: %j', (more) => {
  expect(choose(usual, { stdout: '0' }, {}, more).row).toBe(0);
});

test.each([
  ['`Connection refused`', '', 0],
  ['`db-b is up`', 'db-b is up', 0],
  ['`lines: <N integer>`', 'lines: 10', 0],
  ['`lines: <N integer>`', 'lines: 0', 1],
  ['`db-a`', '', 1],
  ['`db-a`', refused, 1],
])('after a complaint, the row %s and the output %j lead to row %d', (when, stdout, row) => {
  const printed = { stdout, stderr: refused, exitCode: 255 };
  expect(choose([`${when} | Continue`, 'no answer | Stop'], printed).row).toBe(row);
  expect(choose(['no answer | Stop', `${when} | Continue`], printed).row).toBe(0);
});

test('without a row for it, the page may stop but not continue', () => {
  const noAnswer = 'The command gave no answer (exit code 255)';
  const other = '`up` | Continue';
  expect(choose([other, 'anything else | Stop'], { exitCode: 255 })).toMatchObject({
    row: 1,
    noAnswer,
  });
  expect(choose([other, 'nothing | Continue'], { exitCode: 255 })).toMatchObject({
    mismatches: [{ message: `${noAnswer}, and the table has no row \`no answer\`` }],
  });
});
