// Which part of a line a row of a decision captures.
import { expect, test } from 'vitest';
import { judgeBlocks } from '../../support/judge-page.ts';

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
