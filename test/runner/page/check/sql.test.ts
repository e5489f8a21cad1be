// What `check` says about SQL steps, and about a destruction in any other client's language.
import { expect, test } from 'vitest';
import { allSteps, checkRunbook, parseRunbook } from '../../../../runner/index.ts';
import { block } from '../../../support/judge-page.ts';
import { page } from '../../cli/run-cli.ts';

function check(body: string, clients = {}): readonly string[] {
  const text = page(body);
  const { runbook, diagnostics } = parseRunbook({ path: 'a.md', text });
  return [...diagnostics, ...checkRunbook(runbook, text, { clients })]
    .map(({ code }) => code)
    .filter((code) => /sql|read-only|client|parse/.test(code));
}

const changes = (...codes: readonly string[]) =>
  codes.map((code) => block('sql risk=destructive', code)).join('');
const update = 'UPDATE jobs SET n = 1;';

test.for([
  ['VACUUM (ANALYZE) jobs', false],
  ['ANALYZE jobs', true],
  ['CLUSTER', false],
  ['CLUSTER jobs', true],
  ['REINDEX SCHEMA public', false],
  ['REINDEX TABLE CONCURRENTLY jobs', false],
  ['REINDEX (CONCURRENTLY off) TABLE jobs', true],
  ['DROP INDEX CONCURRENTLY :"NAME"', false],
  ['ALTER TABLE jobs DETACH PARTITION old CONCURRENTLY', false],
  ['ALTER DATABASE shop SET TABLESPACE fast', false],
  ['ALTER DATABASE shop CONNECTION LIMIT 5', true],
  ['ALTER SYSTEM SET work_mem = :size', false],
  ['CREATE DATABASE shop', false],
  ['DISCARD ALL', false],
  ["ROLLBACK PREPARED 'pay'", false],
  ["CREATE SUBSCRIPTION s CONNECTION '' PUBLICATION p", false],
  ["CREATE SUBSCRIPTION s CONNECTION '' PUBLICATION p WITH (connect = false)", true],
  ['ALTER SUBSCRIPTION s REFRESH PUBLICATION', false],
  ['ALTER SUBSCRIPTION s SET PUBLICATION p WITH (refresh = false)', true],
  ['ALTER SUBSCRIPTION s DISABLE', true],
  ['CREATE PROCEDURE p() LANGUAGE plpgsql AS $$ BEGIN COMMIT; END $$', true],
  ['A STATEMENT OF A LATER RELEASE', true],
  [`SELECT 1${'+1'.repeat(50_000)}; VACUUM`, false],
] as const)(
  'statement %# has a transaction around it, unless PostgreSQL refuses that',
  ([code, has]) => {
    const [step] = allSteps(parseRunbook({ path: 'a.md', text: page(changes(code)) }).runbook);
    expect(step?.sql?.isOneTransaction).toBe(has);
  },
);

test.for([
  [`BEGIN; ${update}`],
  [`${update} ROLLBACK;`],
  [`BEGIN; ${update}\n\\if :ok\nCOMMIT;\n\\endif`],
  [`BEGIN; ${update}\n\\if :bad\n\\q\n\\endif\nCOMMIT;`],
  ['SET ROLE shop;', update],
  ["SET lock_timeout = '1s'; SHOW lock_timeout;", update],
  ['SET TRANSACTION ISOLATION LEVEL SERIALIZABLE;', update],
  ['SELECT * INTO TEMP old FROM jobs;', 'DO $$ BEGIN INSERT INTO jobs TABLE old; END $$;'],
  ['CREATE TEMP TABLE jobs (n int);', 'DROP TABLE jobs;'],
])('%s cannot reach beyond its step', (codes) => {
  expect(check(changes(...codes))).toEqual(['check/sql-across-steps']);
});

test.for([
  [`SET lock_timeout = '1s'; ${update} SET lock_timeout = 0;`, update],
  [`SET ROLE shop; ${update} RESET ROLE;`, update],
  ['SET search_path = shop;\n\\dt', update],
  ['CREATE TEMP TABLE old (n int);', 'CREATE TEMP TABLE old (n int); TABLE old;'],
  ['CREATE TEMP TABLE old (n int);', 'TABLE public.old;'],
  ["ALTER SYSTEM SET work_mem = '8MB'; SELECT pg_reload_conf();"],
  ["SET lock_timeout = '1s'; VACUUM jobs; VACUUM old; ANALYZE jobs; SELECT count(*) FROM jobs;"],
  [`BEGIN; SET LOCAL lock_timeout = '1s'; ${update} COMMIT; VACUUM jobs;`],
  ['TABLE pg_stat_activity; TABLE pg_stat_replication;'],
  ['TABLE pg_stat_database; SELECT pg_sleep(1), pg_stat_clear_snapshot(); TABLE pg_stat_database;'],
  ['SET LOCAL stats_fetch_consistency = none; TABLE pg_stat_database; TABLE pg_stat_database;'],
  ['SELECT 1 FROM pg_stat_activity a, pg_stat_activity b;'],
  ['TABLE pg_stat_user_tables; VACUUM jobs; TABLE pg_stat_user_tables;'],
])('%s is accepted', (codes) => {
  expect(check(changes(...codes))).toEqual([]);
});

test.for([
  `${update} VACUUM jobs;`,
  'SELECT archive_jobs(); VACUUM jobs;',
  `${update} BEGIN; ${update} COMMIT;`,
  'DROP INDEX CONCURRENTLY a; CREATE INDEX CONCURRENTLY a ON jobs (n);',
  "SET LOCAL lock_timeout = '1s'; CREATE INDEX CONCURRENTLY ON jobs (n);",
])('%s gets a warning, unless it says that it has no transaction', (code) => {
  expect(check(changes(code))).toEqual(['check/sql-partial-change']);
  expect(check(block('sql risk=destructive transaction=none', code))).toEqual([]);
});

test.for([
  'TABLE pg_stat_database; TABLE pg_stat_database;',
  'TABLE pg_stat_user_tables; SELECT pg_sleep(1); TABLE pg_stat_all_tables;',
  'SELECT pg_terminate_backend(pid) FROM pg_stat_activity; SELECT count(*) FROM pg_stat_activity;',
  'TABLE pg_stat_progress_vacuum \\watch c=3',
  'DO $$ BEGIN WHILE EXISTS (TABLE pg_stat_replication) LOOP PERFORM pg_sleep(1); END LOOP; END $$;',
])('%s reads figures that stand still', (code) => {
  expect(check(changes(code))).toEqual(['check/sql-frozen-statistics']);
});

test.for(["SELECT 'a;", 'SELECT $a$ $$;', '/* /* */', '\\if true', 'COPY jobs FROM stdin;\n1'])(
  '%j has no end',
  (code) => expect(check(changes(code))).toEqual(['check/sql-unclosed']),
);

test.for([
  ['SELECT pg_catalog."pg_terminate_backend"(1);', ['check/read-only-change']],
  ["SELECT * FROM pg_drop_replication_slot('a');", ['check/read-only-change']],
  ["SELECT * FROM pg_logical_slot_get_changes('a', NULL, NULL);", ['check/read-only-change']],
  ['DO $$ DECLARE b bool; BEGIN b := pg_cancel_backend(1); END $$;', ['check/read-only-change']],
  ["SELECT format('SELECT pg_terminate_backend(%s)', 1) \\gexec", ['check/read-only-change']],
  ['REINDEX TABLE jobs;', ['check/read-only-change']],
  ["DO $$ BEGIN EXECUTE 'DROP TABLE ' || 'jobs'; END $$;", ['check/read-only-destruction']],
  ['RESET transaction_read_only;', ['check/sql-session']],
  ["SELECT * FROM pg_logical_slot_peek_changes('a', NULL, NULL);", []],
  ['SELECT $$pg_terminate_backend(1); DROP TABLE jobs$$;', []],
  ['EXPLAIN DELETE FROM jobs;', []],
] as const)('%s in a read-only step is %j', ([code, codes]) => {
  expect(check(block('sql risk=read-only', code))).toEqual(codes);
});

test.for([
  ['mysql', 'mariadb --table', 'DROP TABLE shop.scratch;'],
  ['shop', './bin/database', 'TRUNCATE orders;'],
  ['redis', 'ssh cache redis-cli', 'FLUSHALL'],
  ['redis', './bin/cache', 'FLUSHALL'],
  ['mongo', 'kubectl exec -i db-0 -- mongosh', 'db.orders.drop()'],
  ['ruby', 'ruby -', 'database.execute("DROP TABLE orders")'],
] as const)('a destruction is not read-only in %s through %s', ([language, client, code]) => {
  const found = (text: string) =>
    check(block(`${language} run risk=read-only`, text), { [language]: client });
  expect(found(code)).toEqual(['check/read-only-destruction']);
  expect(found('SELECT 1')).toEqual([]);
});

test.for([
  ['mariadb --table', ['check/unknown-client']],
  ['ssh mysql psql', []],
  ['./bin/database', []],
] as const)('%s as the client of SQL steps is %j', ([sql, codes]) => {
  expect(check(changes(update), { sql })).toEqual(codes);
});

test.for(['sql risk=read-only', 'bash risk=mutating'])(
  '`%s` cannot say `transaction=none`',
  (words) => {
    expect(check(block(`${words} transaction=none`, 'true'))).toEqual(['parse/attribute-conflict']);
  },
);

test('a value cannot have the name of a variable that psql overwrites', () => {
  const body = block('bash risk=read-only', 'ROW_COUNT=3') + changes("SELECT :'ROW_COUNT';");
  expect(check(body)).toEqual(['check/sql-value']);
});
