// SQL on a page for people becomes steps, of which only plain queries are read-only.
import { expect, test } from 'vitest';
import { convertInCollection } from '../../../../runner/authoring/import/convert.ts';
import { allSteps, parseRunbook } from '../../../../runner/index.ts';
import { block } from '../../../support/judge-page.ts';

function importSteps(language: string, code: string) {
  const { text = '' } = convertInCollection('a.md', Buffer.from(`# A\n\n${block(language, code)}`));
  return allSteps(parseRunbook({ path: 'a.md', text }).runbook);
}

test.for([
  ['SELECT state FROM pg_stat_replication;', 'read-only'],
  ["SELECT count(*), pg_size_pretty(sum(n)) FROM t WHERE a IN ('delete')", 'read-only'],
  ['SHOW max_connections;', 'read-only'],
  ['SELECT pg_terminate_backend(pid) FROM pg_stat_activity;', 'unknown'],
  ["SELECT setting FROM pg_settings WHERE name IN ('work_mem', 'port');", 'read-only'],
  ["SELECT name, setting FROM pg_settings WHERE source <> 'default';", 'unknown'],
  ['SHOW ALL;', 'unknown'],
  ['SHOW app.jwt_signing;', 'unknown'],
  ['SELECT clean_up();', 'unknown'],
  ['SELECT shop.count();', 'unknown'],
  ['SELECT * INTO copy FROM t;', 'unknown'],
  ['SELECT * FROM t FOR UPDATE;', 'unknown'],
  ['WITH gone AS (DELETE FROM t RETURNING *) SELECT * FROM gone;', 'unknown'],
  ['SELECT 1; TRUNCATE t;', 'unknown'],
  ['SELECT * FROM pg_shadow;', 'unknown'],
] as const)('%s is %s, in a block of its own and behind psql', ([sql, risk]) => {
  expect(importSteps('sql', sql)).toMatchObject([{ language: 'sql', code: sql, risk }]);
  expect(importSteps('bash', `psql -h db-a -Atc "${sql}"`)).toMatchObject([{ risk }]);
});

test.for([
  'psql -c "SELECT 1"',
  'psql -h db-a -o rows -c "SELECT 1"',
  'psql -h db-a -c "SELECT $X"',
])('%s is in doubt', (command) =>
  expect(importSteps('bash', command)).toMatchObject([{ risk: 'unknown' }]),
);

test('a session of psql loses its prompts and its output', () => {
  const session = 'shop=# SELECT a\nshop-# FROM t;\n a\n---\n 1\n(1 row)';
  expect(importSteps('sql', session)).toMatchObject([{ code: 'SELECT a\nFROM t;' }]);
});

test('a quoted placeholder becomes a value, and any other keeps the step from running', () => {
  expect(importSteps('sql', `SELECT 1 FROM "<table>" WHERE a = '<slot name>';`)).toMatchObject([
    { code: `SELECT 1 FROM :"TABLE" WHERE a = :'SLOT_NAME';` },
  ]);
  expect(importSteps('sql', 'DELETE FROM <table>;')[0]?.skipReason).toBeDefined();
});

test('output in an SQL block is no step', () => {
  expect(importSteps('sql', ' a | b\n---+---\n 1 | 2\n(1 row)')).toEqual([]);
});

test.for([
  ['\\dt+', 'read-only'],
  ['\\du', 'read-only'],
  ['\\deu+', 'unknown'],
  ['\\dRs+', 'unknown'],
  ['\\drds', 'unknown'],
] as const)('the command %s of psql is %s', ([command, risk]) => {
  expect(importSteps('sql', command)).toMatchObject([{ risk }]);
});

test("a command of PgBouncer's console is no SQL step, which would begin a transaction", () => {
  expect(importSteps('sql', 'SHOW POOLS;')).toEqual([]);
});
