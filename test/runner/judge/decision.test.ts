// Which row of a decision fits an output, and what it captures.
import { expect, test } from 'vitest';
import { judgeBlocks, verdictLine } from '../../support/judge-page.ts';

const tableOf = (row: string) =>
  `| If it reports | Then |\n| --- | --- |\n| \`${row}\` | Continue |\n`;

test.each([
  ['late: <HOSTS list>.', 'late: db-a db-b.', 'db-a db-b'],
  ['late: <HOSTS list>.', 'late: a.prod.example b.prod.example.', 'a.prod.example b.prod.example'],
  ['late: <HOSTS word>.', 'late: a.prod.example. Others are not.', 'a.prod.example'],
])('`%s` in `%s` does not end inside a word', (row, line, hosts) => {
  expect(judgeBlocks(tableOf(row), `${line}\n`)).toMatchObject({
    outcome: 'pass',
    captured: { HOSTS: hosts },
  });
});

const table = `${tableOf('disk full` or `no space')}| \`node down\` | Continue |
| nothing | Continue |
| anything else | Stop: call for help |
`;

test.each([
  [{ stdout: 'node down\ndisk full\n' }, 0],
  [{ stderr: 'error: no space left\n' }, 0],
  [{ stderr: 'error: no space left\n', exitCode: 1 }, 3],
  [{ stdout: 'node \t  down\n' }, 1],
  [{ stdout: ' \n\n' }, 2],
  [{ stderr: 'other\n' }, 3],
])('the first row that fits %j is row %d', (printed, row) => {
  expect(judgeBlocks(table, printed)).toMatchObject({ outcome: 'pass', row, assertions: 2 });
});

test.each([
  ['db-1', 'pass'],
  ['(db-1)', 'pass'],
  ['lost db-1. Then', 'pass'],
  ['...db-1', 'pass'],
  ['db-10 db-1', 'pass'],
  ['db-10', 'fail'],
  ['db-1-old', 'fail'],
  ['db-1é', 'fail'],
  ['db-1.example', 'fail'],
  ['eu.db-1', 'fail'],
  ['olddb-1', 'fail'],
  ['2db-1', 'fail'],
])('the row `db-1` needs the whole word in `%s`: %s', (line, outcome) => {
  expect(judgeBlocks(tableOf('db-1'), line).outcome).toBe(outcome);
});

test.each([
  ['<N integer above 5> late', '3 late, -17 late, 8 late', '8'],
  ['<N word> is down', 'now db-a is down', 'db-a'],
  ['lost <N word>', 'lost db-a today', 'db-a'],
  ['lost <N any>', 'lost db-a today', 'db-a today'],
  ['<N any> is down', 'now db-a is down', 'now db-a'],
  ['<word> has <N integer>', 'db-a has 3', '3'],
])('`%s` in `%s` captures `%s`', (row, line, value) => {
  expect(judgeBlocks(tableOf(row), line).captured).toEqual({ N: value });
});

test('an output that no row fits fails at the table', () => {
  expect(judgeBlocks(tableOf('ready'), 'other').mismatches).toMatchObject([
    {
      expectation: 'decision',
      span: { line: 9, endLine: 11 },
      message: 'The page has no answer to this: no row of its table matches the output',
      diff: [],
    },
  ]);
});

test.each(['<$GONE>', '<integer above $GONE>'])(
  '`%s` cannot be judged without its variable',
  (row) => {
    expect(verdictLine(judgeBlocks(tableOf(row), '1'))).toBe(
      `error: Unexpected use of \`$GONE\` in \`${row}\`, expected a variable that an earlier step captured`,
    );
  },
);

test.each([126, 127, 137])('no row excuses the exit code %d', (exitCode) => {
  expect(verdictLine(judgeBlocks(table, { exitCode }))).toMatch(
    /^fail: .*, expected an answer of the program itself$/,
  );
});
