// SQL steps against a real PostgreSQL, from the command line and as a reader copies them.
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { block } from '../../support/judge-page.ts';
import { needsPostgresql, startPostgresql } from '../../support/postgresql.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { createReader } from '../incident/reader.ts';
import { page, runCli, startCli } from './run-cli.ts';

const hostile = [
  "'; DROP TABLE notes; --",
  "\\'; DROP TABLE notes; --",
  'a\\',
  "x'\n\\! touch ran\n",
  '`touch ran` $(touch ran) $HOME "',
  ":'VALUE' :VALUE :DBNAME $$ /* \\\\ \\gexec",
  'a\nEND_OF_STEP\ntouch ran',
  ' größe\t世界 ',
  '',
];
const parameter =
  '  parameters:\n    VALUE: { description: A value., example: abcd, pattern: .*, label: value }\n';
const anything = block('text expect', '...');
const insert = "INSERT INTO notes VALUES ('new');";
const asHex = "SELECT 'is' || encode(convert_to(:'VALUE', 'UTF8'), 'hex') AS value;";
const toHex = (value: string) => `is${Buffer.from(value).toString('hex')}\n`;
/** Like ssh, this hands its arguments to a second shell. */
const remote = '#!/bin/sh\nexec sh -c "$*"\n';

function diagnose(folder: string, value: string) {
  writeFileSync(join(folder, 'alert.json'), JSON.stringify({ alertname: 'Stuck', value }));
  return runCli(folder, ['run', '--alert', 'alert.json', '--target', 'live']);
}

describe('an SQL step', needsPostgresql, () => {
  let server: Awaited<ReturnType<typeof startPostgresql>>;
  beforeAll(async () => {
    server = await startPostgresql();
    await server.query('CREATE DATABASE other');
  }, 120_000);
  afterAll(() => server?.stop());
  beforeEach(async () => {
    await server.query("DROP TABLE IF EXISTS notes; CREATE TABLE notes AS SELECT 'old' AS text");
  });

  const listNotes = () => server.query("SELECT string_agg(text, ' ') FROM notes");
  const countSessions = () =>
    server.query(
      "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()",
    );

  async function createProject(body: string, config: object = {}, facts = '') {
    const rules = { 'check/unverified-change': 'off' };
    const all = { template: [], rules, local: true, env: server.env, ...config };
    const folder = await scratchFolder({
      'runbook.config.mjs': `export const config = ${JSON.stringify(all)};`,
      'page.md': page(`## Steps\n\n${body}`, facts),
      remote,
    });
    chmodSync(join(folder, 'remote'), 0o755);
    return folder;
  }

  async function run(folder: string, ...args: readonly string[]) {
    const { exitCode, stdout, stderr } = await runCli(folder, ['run', 'page.md', ...args]);
    return { exitCode, output: stdout + stderr };
  }

  test('passes its captures on, and shows what a change has done', async () => {
    const body =
      block('sql risk=read-only', 'SELECT text, 12345 AS n, NULL AS none FROM notes') +
      block('text expect', 'text | n | none', '---+---+---', '<OLD any> | <integer> |', '(1 row)') +
      block('sql risk=mutating', "UPDATE notes SET text = 'new' WHERE text = :'OLD' -- the end") +
      block('text expect', 'UPDATE 1') +
      block('sql risk=mutating', 'VACUUM notes;', 'CREATE INDEX CONCURRENTLY ON notes (text);') +
      block('text expect', 'VACUUM', 'CREATE INDEX');
    expect(await run(await createProject(body))).toMatchObject({ exitCode: 0 });
    expect(await listNotes()).toBe('new');
  });

  test('fails at an error, names its line, and takes its earlier statements back', async () => {
    const body = block('sql risk=mutating', insert, 'SELECT txet FROM notes;', insert) + anything;
    const { exitCode, output } = await run(await createProject(body));
    expect(output).toContain('psql:<stdin>:14: ERROR:  column "txet" does not exist');
    expect(exitCode).toBe(1);
    expect(await listNotes()).toBe('old');
  });

  test('takes no remedy for a word that its error quotes', async () => {
    const body = `${block('sql risk=read-only', "SELECT 'unused' FROM nothing;")}| If it reports | Then |
| --- | --- |
| \`unused\` | [Mend](#mend) |
| anything else | Done |

### Mend

${block('sql risk=mutating', insert)}${anything}`;
    const { exitCode, output } = await run(await createProject(body));
    expect(output).toContain('relation "nothing" does not exist');
    expect(exitCode).toBe(1);
    expect(await listNotes()).toBe('old');
  });

  test.for([
    insert,
    'SELECT add_note();',
    `SELECT set_config('transaction_read_only', 'off', true); ${insert}`,
    `SET default_transaction_read_only = off; COMMIT; ${insert}`,
    "ALTER SYSTEM SET work_mem = '1MB';",
  ])('that is read-only cannot write with %s', async (sql) => {
    await server.query(
      `CREATE OR REPLACE FUNCTION add_note() RETURNS void LANGUAGE sql AS $$ ${insert} $$`,
    );
    const body = block('sql risk=read-only', sql) + anything;
    const { exitCode, output } = await run(await createProject(body));
    expect(output).toMatch(/read-only transaction|before any query|sql-session|transaction block/);
    expect(exitCode).not.toBe(0);
    expect(await listNotes()).toBe('old');
  });

  const slowly = (seconds: number) => `INSERT INTO notes SELECT 'new' FROM pg_sleep(${seconds});`;
  test.for([
    ['a transaction', slowly(600)],
    ['a statement of its own', `VACUUM notes; ${slowly(600)}`],
  ] as const)('that times out in %s is ended in the server', async ([, code]) => {
    const body = block('sql risk=mutating timeout=1s', code) + anything;
    const { exitCode, output } = await run(await createProject(body));
    expect(output).toMatch(/Timed out|statement timeout/);
    expect(exitCode).toBe(1);
    await expect.poll(countSessions, { timeout: 15_000 }).toBe('0');
    expect(await listNotes()).toBe('old');
  });

  test.for([
    [slowly(600), 'statement timeout'],
    [slowly(0.3).repeat(5), 'The step has timed out'],
  ] as const)('is not committed late by a psql that outlives it: %s', async ([code, error]) => {
    const sql = `sh -c 'echo "$@" >call; cat >script' - psql`;
    const body = block('sql risk=mutating timeout=1s', code) + anything;
    const cwd = await createProject(body, { clients: { sql } });
    await run(cwd);
    const late = await execa('sh', ['call'], {
      cwd,
      env: { ...server.env, PATH: process.env['PATH'] },
      extendEnv: false,
      inputFile: join(cwd, 'script'),
      reject: false,
    });
    expect(late.stderr).toContain(error);
    expect(await listNotes()).toBe('old');
  });

  test('is ended in the server when the runner is killed', async () => {
    const body = block('sql risk=mutating timeout=9m', `VACUUM notes; ${slowly(500)}`) + anything;
    const runner = startCli(await createProject(body), ['run', 'page.md']);
    const sleeping = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
    await expect.poll(() => server.query(sleeping), { timeout: 30_000 }).toBe('1');
    runner.kill('SIGKILL');
    await expect.poll(countSessions, { timeout: 15_000 }).toBe('0');
    expect(await listNotes()).toBe('old');
  });

  test.for(['psql', './remote psql'])('gets any parameter as a value through %s', async (sql) => {
    const names = hostile.map((_, index) => `V${index}`);
    const body = hostile.map(
      (value, index) =>
        block('sql risk=mutating', asHex.replace('VALUE', `V${index}`)) +
        block('text expect', ' value', '-------', ` ${toHex(value)}(1 row)`),
    );
    const facts = `  parameters:\n${names.map((name) => `    ${name}: { description: A value., example: a, pattern: '[^]*', default: '' }\n`).join('')}`;
    const folder = await createProject(body.join(''), { clients: { sql } }, facts);
    const given = hostile.flatMap((value, index) => ['--param', `V${index}=${value}`]);
    expect(await run(folder, ...given)).toMatchObject({ exitCode: 0 });
    expect(await listNotes()).toBe('old');
  });

  test('gets a label as a value and as a name', async () => {
    const value = `"'; DROP TABLE notes; -- $(touch ran)`;
    const body = block('sql risk=read-only', `${asHex} SELECT 1 AS :"VALUE";`) + anything;
    const config = { targets: { live: {} } };
    const folder = await createProject(body, config, `  alerts: [Stuck]\n${parameter}`);
    const { stdout, stderr } = await diagnose(folder, value);
    expect(stdout + stderr).toContain(toHex(value));
    expect(stdout).toContain(` ${value}`);
    expect(await listNotes()).toBe('old');
  });

  test('goes to the client of its target', async () => {
    const body =
      block('sql client=second risk=mutating', 'SELECT current_database();') +
      block('text expect', '...', ' other', '(1 row)');
    const config = {
      clients: { second: 'psql' },
      targets: { live: { policy: 'open', clients: { second: 'psql -d other' } } },
    };
    const folder = await createProject(body, config);
    expect(await run(folder, '--target', 'live')).toMatchObject({ exitCode: 0 });
    expect(await run(folder)).toMatchObject({ exitCode: 1 });
  });

  test.for([
    ['its query', "INSERT INTO notes VALUES (:'MISSING');", 'psql'],
    ['its client', insert, 'psql -d "$MISSING"'],
  ] as const)('does not start without a variable of %s', async ([, code, sql]) => {
    const body = block('sql risk=mutating', code) + anything;
    const { exitCode, output } = await run(await createProject(body, { clients: { sql } }));
    expect(output).toContain('MISSING');
    expect(exitCode).not.toBe(0);
    expect(await listNotes()).toBe('old');
  });

  test('keeps its sample in an update, whatever the padding is', async () => {
    const body =
      block('sql risk=read-only', "SELECT 'a long value' AS text, 1234567 AS n;") +
      block('text expect', ' text | n', '------+---', ' <any> | <integer above 5>', '(2 rows)');
    const folder = await createProject(body);
    const before = readFileSync(join(folder, 'page.md'), 'utf8');
    await runCli(folder, ['update', 'page.md']);
    expect(readFileSync(join(folder, 'page.md'), 'utf8')).toBe(before.replace('2 rows', '1 row'));
  });

  async function paste(text: string, before = ''): Promise<string> {
    const { all } = await execa('bash', ['--norc', '--noediting', '-i'], {
      input: `${before}\n${text}\n`,
      cwd: await scratchFolder(),
      extendEnv: false,
      env: { ...server.env, PATH: process.env['PATH'], PS1: '', PS2: '', LC_ALL: 'C.UTF-8' },
      detached: true,
      reject: false,
      all: true,
    });
    return all;
  }

  test('that a reader copies gets typed values and secrets as they are', async () => {
    const body = block('sql name=it risk=read-only', asHex);
    for (const value of hostile.filter((each) => /^[^\n\t]+$/.test(each))) {
      const reader = createReader([page(body, parameter)]);
      reader.type('VALUE', value);
      expect(await paste(reader.offer('it').command.text)).toContain(toHex(value));
    }
    const reader = createReader([
      page(body, parameter.replace('pattern: .*, label: value', 'type: secret')),
    ]);
    const copied = reader.offer('it').command.text;
    expect(await paste(copied, `VALUE="it's secret"`)).toContain(toHex("it's secret"));
  });

  test.for([
    ['risk=read-only', insert, 'read-only transaction'],
    ['risk=mutating', `${insert} SELECT txet;`, 'does not exist'],
  ] as const)('with %s fails for a reader as in a test', async ([risk, code, error]) => {
    const reader = createReader([page(block(`sql name=it ${risk}`, code) + anything)]);
    const output = await paste(reader.offer('it').command.text);
    expect(output).toContain(error);
    expect(await reader.paste('it', output)).toMatchObject([{ outcome: 'fail' }]);
    expect(await listNotes()).toBe('old');
  });
});

test('a config adds a language', async () => {
  const folder = await scratchFolder({
    'runbook.config.mjs': `export const config = { template: [], clients: { awk: 'awk -f /dev/stdin' } };`,
    'page.md': page(
      block('awk run risk=read-only', 'BEGIN { print ENVIRON["VALUE"], 6 * 7 }') +
        block('text expect', 'given 42'),
      parameter,
    ),
  });
  const result = await runCli(folder, ['run', 'page.md', '--param', 'VALUE=given']);
  expect(result).toMatchObject({ exitCode: 0 });
});

test.for([
  [{ clients: { js: 'deno run -' } }, 'expected `sql`, `python`, `node`'],
  [{ clients: { sql: 'psql postgresql://ops:hunter2hunter2@db/shop' } }, 'expected no secret'],
  [{ targets: { live: { clients: { slq: 'psql' } } } }, 'targets.live.clients.slq'],
] as const)('the config %j is refused', async ([config, message]) => {
  const folder = await scratchFolder({
    'runbook.config.mjs': `export const config = ${JSON.stringify(config)};`,
    'page.md': page(block('bash risk=read-only', 'true')),
  });
  expect((await runCli(folder, ['check', 'page.md'])).stderr).toContain(message);
});

test('a label that a client would run as a command is refused', async () => {
  const config = {
    template: [],
    clients: { sql: 'sh -c "psql -h $VALUE"' },
    targets: { live: {} },
  };
  const folder = await scratchFolder({
    'runbook.config.mjs': `export const config = ${JSON.stringify(config)};`,
    'page.md': page(
      block('sql risk=read-only', 'SELECT 1;') + anything,
      `  alerts: [Stuck]\n${parameter}`,
    ),
  });
  const { stdout, stderr } = await diagnose(folder, `${folder}; touch ran`);
  expect(stdout + stderr).toMatch(/`sh`.* as (?:code|a command)/);
  expect(() => readFileSync(join(folder, 'ran'))).toThrow();
});
