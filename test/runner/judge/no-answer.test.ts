// A command that could not ask must not be read as an answer.
import { expect, test } from 'vitest';
import { chooseRow } from '../../../runner/judge/choose-row.ts';
import { judgePasted } from '../../../runner/judge/judge-pasted.ts';
import { block, observe, type Printed, parseStep, stepsOf } from '../../support/judge-page.ts';

const refused = 'ssh: connect to host db-a port 22: Connection refused';
const usual = ['no answer | Stop', 'anything else | Continue'];

function choose(rows: string[], printed: Printed, step = {}, more = {}) {
  const table = ['If it reports | Then', '--- | ---', ...rows].map((row) => `| ${row} |\n`);
  const { decision } = parseStep(table.join(''));
  if (decision === undefined) throw new Error('no table');
  return chooseRow(
    decision,
    { code: 'ask', expectedCode: 'any', ...step },
    { ...observe(printed), ...more },
    {},
  );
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
])('%j on standard output is no answer, unless a log quotes it', async (line) => {
  expect(choose(usual, { stdout: `a\nb\n${line}` }).row).toBe(0);
  expect(choose(usual, { stdout: `a\nb\nc\n${line}` }).row).toBe(1);
  const listProblems = async (text: string) =>
    (await judgePasted(parseStep(''), text, {})).problems;
  expect(await listProblems(line)).toEqual([expect.stringContaining(line)]);
  expect(await listProblems(`Jan 1 ${line}`)).toEqual([]);
});

test.each([
  [124, {}, 0],
  [255, {}, 0],
  [255, { expectedCode: 255 }, 1],
  [7, { code: 'curl db-a' }, 0],
  [22, { code: 'curl db-a' }, undefined],
  [7, {}, undefined],
  [7, { expectedCode: [0, 7] }, 1],
])('a silent exit code %d of %j leads to row %d', (exitCode, step, row) => {
  const rows = ['no answer | Return', 'anything else | Continue'];
  expect(choose(rows, { exitCode }, step).row).toBe(row);
});

test('a failure earlier in the pipeline counts', () => {
  expect(choose(usual, { stdout: '0', exitCode: 1 }, {}, { pipeCodes: [255] }).row).toBe(0);
});

test.each([
  ['`Connection refused` | Stop', '', 0],
  ['`Connection refused` | Continue', '', 1],
  ['`db-b is up` | Continue', 'db-b is up', 1],
  ['`db-a` | Stop', '', 1],
])('after a complaint, the row %s and the output %j lead to row %d', (first, stdout, row) => {
  const printed = { stdout, stderr: refused, exitCode: 255 };
  expect(choose([first, 'no answer | Stop'], printed).row).toBe(row);
  expect(choose(['no answer | Stop', first], printed).row).toBe(0);
});

const slots = ['`unused` | Continue', '`denied` | Stop', 'nothing | Done', 'anything else | Done'];
const quotesQuery = "ERROR:  column does not exist\nLINE 1: SELECT 'unused'";

test.each([
  ['psql', { stderr: quotesQuery, exitCode: 3 }, undefined],
  ['psql 2>&1', { stdout: quotesQuery, exitCode: 1 }, undefined],
  ['psql', { stderr: 'FEHLER:  unused', stdout: 'unused', exitCode: 1 }, undefined],
  ['psql', { stderr: 'ERROR:  denied', exitCode: 1 }, 1],
  ['psql', { stderr: 'unused', exitCode: 0 }, 0],
  ['cat a b', { stdout: 'fine', stderr: 'cat: b: Is a directory', exitCode: 1 }, undefined],
  ['cat a 2>/dev/null', { exitCode: 1 }, undefined],
  ['redis-cli -e', { stdout: '(error) ERR unknown command', exitCode: 1 }, undefined],
  ['tool', { stdout: 'Something broke', exitCode: 2 }, undefined],
  ['grep a log', { stderr: 'grep: log: No such file', exitCode: 2 }, undefined],
  ['grep -s a log', { exitCode: 2 }, undefined],
  ['grep a log', { exitCode: 1 }, 2],
  ['deploy --diff site.yml # then grep it', { exitCode: 1 }, undefined],
  ['if [ -e site.yml ]; then deploy; fi', { exitCode: 1 }, undefined],
  ['ssh db grep a log', { stderr: 'Warning: Permanently added', exitCode: 1 }, 2],
  ['systemctl is-active db', { stdout: 'inactive', exitCode: 3 }, 3],
  ['check-slots', { stdout: 'unused', exitCode: 2 }, 0],
  ['check-slots', { stdout: 'other', stderr: 'Looking for unused slots', exitCode: 1 }, 3],
])('`%s` with %j leads to row %s', (code, printed, row) => {
  const [{ shell }] = stepsOf(block('bash', code));
  expect(choose(slots, printed, { code, shell }).row).toBe(row);
});

test.each([3, [0, 3], 'failure'])('with `exit=%s`, an error is an answer', (expectedCode) => {
  expect(choose(slots, { stderr: quotesQuery, exitCode: 3 }, { expectedCode }).row).toBe(0);
});

test('a failure says how to declare it as an answer', () => {
  const [{ message }] = choose(slots, { stderr: 'id: no such user', exitCode: 1 }).mismatches;
  expect(message).toContain('The command failed (exit code 1, `id: no such user`)');
  expect(message).toContain('`exit=0,1`');
});

test('a paste with an error of its own program gives no all-clear', () => {
  const paste = (stdout) => choose(slots, { stdout }, { code: 'grep a log' }, { isPasted: true });
  expect(paste('grep: log: No such file or directory').row).toBeUndefined();
  expect(paste('app: error in a request').row).toBe(3);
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
