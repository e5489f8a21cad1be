// SQL steps against a real PostgreSQL, from the command line and as a reader copies them.
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { block } from '../../support/judge-page.ts';
import { needsPgbouncer, startPgbouncer } from '../../support/pgbouncer.ts';
import {
  needsPostgresql,
  type Postgresql,
  psqlReleases,
  startPostgresql,
} from '../../support/postgresql.ts';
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

/** Like psql behind `ssh`, this one outlives its step. It notes its exit code when it has ended. */
const survivor = `#!/bin/sh
exec setsid -w env -u RB_SESSION sh -c 'trap "" PIPE; psql "$@"; echo $? > ended' - "$@"
`;

function diagnose(folder: string, value: string) {
  writeFileSync(join(folder, 'alert.json'), JSON.stringify({ alertname: 'Stuck', value }));
  return runCli(folder, ['run', '--alert', 'alert.json', '--target', 'live']);
}

describe('an SQL step', needsPostgresql, () => {
  let server: Postgresql;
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
      survivor,
    });
    for (const name of ['remote', 'survivor']) chmodSync(join(folder, name), 0o755);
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
    `RESET transaction_read_only; ${insert}`,
    `SELECT set_config('transaction_read_only', NULL, true); ${insert}`,
    `SELECT 'COMMIT' \\gexec\n${insert}`,
  ])('that is read-only cannot write with %s', async (sql) => {
    await server.query(
      `CREATE OR REPLACE FUNCTION add_note() RETURNS void LANGUAGE sql AS $$ ${insert} $$`,
    );
    const body = block('sql risk=read-only', sql) + anything;
    const rules = { 'check/read-only-change': 'off' };
    const { exitCode, output } = await run(await createProject(body, { rules }));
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

  const late = slowly(0.3).repeat(7);
  test.for([
    ['its one statement', slowly(600)],
    ['its statements', late],
    ['its own transaction', `BEGIN; ${late} COMMIT;`],
    ['a transaction that it quits', `${late} \\q`],
    ['the way to a condition', `BEGIN; ${late}\n\\if true\nCOMMIT;\n\\else\nROLLBACK;\n\\endif`],
  ] as const)(
    'that times out in %s is not committed by a psql that outlives it',
    async ([, code]) => {
      const body = block('sql risk=mutating timeout=1s', code) + anything;
      const folder = await createProject(body, { clients: { sql: './survivor' } });
      expect(await run(folder)).toMatchObject({ exitCode: 1 });
      await expect.poll(() => existsSync(join(folder, 'ended'))).toBe(true);
      expect(await listNotes()).toBe('old');
    },
  );

  test.for([insert, `VACUUM notes; ${insert}`])(
    'that times out at a paused pooler does not run later: %s',
    needsPgbouncer,
    async (code) => {
      const pooler = await startPgbouncer(server);
      const clients = { sql: `./survivor -p ${pooler.port}` };
      const body = (limit: string) => block(`sql risk=mutating timeout=${limit}`, code) + anything;
      expect(await run(await createProject(body('1m'), { clients }))).toMatchObject({
        exitCode: 0,
      });
      await pooler.order('PAUSE');
      const folder = await createProject(body('1s'), { clients });
      expect((await run(folder)).output).toContain('Timed out');
      await pooler.order('RESUME');
      await expect.poll(() => existsSync(join(folder, 'ended'))).toBe(true);
      expect(await listNotes()).toBe('old new');
    },
  );

  test.for([
    ['', false],
    ['transaction=none', true],
  ] as const)('with "%s" says after a timeout whether it may go on', async ([words, mayGoOn]) => {
    const body = block(`sql risk=mutating timeout=1s ${words}`, late) + anything;
    const { output } = await run(await createProject(body));
    expect(output).toContain('Timed out');
    expect(/may\s+still\s+be\s+running/.test(output)).toBe(mayGoOn);
  });

  test('says that its change may have taken effect if it times out in the commit', async () => {
    const wait = (standby: string) =>
      server
        .query(`ALTER SYSTEM SET synchronous_standby_names = '${standby}'`)
        .then(() => server.query('SELECT pg_reload_conf()'));
    await wait('absent');
    onTestFinished(async () => void (await wait('')));
    const body = block('sql risk=mutating timeout=3s', insert) + anything;
    expect((await run(await createProject(body))).output).toContain('The COMMIT had been sent');
  });

  test.for([
    ['500ms', '500ms'],
    ['5min', '1min'],
    ['0', '1min'],
  ] as const)("has the lower of its limit and the server's %s", async ([ofServer, lower]) => {
    const show = (words: string) =>
      block(`sql ${words}`, 'SHOW statement_timeout;') +
      block('text expect', '...', ` ${lower}`, '(1 row)');
    const body = ['risk=read-only', 'risk=mutating', 'risk=mutating transaction=none'].map(show);
    const env = { ...server.env, PGOPTIONS: `-c statement_timeout=${ofServer}` };
    expect(await run(await createProject(body.join(''), { env }))).toMatchObject({ exitCode: 0 });
  });

  test('runs a procedure that commits only with `transaction=none`', async () => {
    await server.query(
      `CREATE OR REPLACE PROCEDURE add_for_good() LANGUAGE plpgsql AS $$ BEGIN ${insert} COMMIT; END $$`,
    );
    const call = (words: string) =>
      createProject(block(`sql risk=mutating ${words}`, 'CALL add_for_good();') + anything);
    expect((await run(await call(''))).output).toContain('transaction=none');
    expect(await listNotes()).toBe('old');
    expect(await run(await call('transaction=none'))).toMatchObject({ exitCode: 0 });
    expect(await listNotes()).toBe('old new');
  });

  test('names the line of an error after its own commit', async () => {
    const body = block('sql risk=mutating', `BEGIN; ${insert} COMMIT;`, 'SELECT txet;') + anything;
    expect((await run(await createProject(body))).output).toContain('psql:<stdin>:14: ERROR');
  });

  test('fails if psql ends before the commit', async () => {
    const body = block('sql risk=mutating', insert, "\\set stop '\\\\q'", ':stop') + anything;
    const { exitCode, output } = await run(await createProject(body));
    expect(output).toContain('psql has ended before the end of the step');
    expect(exitCode).toBe(1);
    expect(await listNotes()).toBe('old');
  });

  test("gets psql's own variables, unless the page has one of that name", async () => {
    const body =
      block('sql risk=read-only', "SELECT :'USER' || ' ' || :'DBNAME' || ' ' || :'HOST' AS text;") +
      block('text expect', '...', ' tester postgres db-a', '(1 row)');
    const facts = '  parameters:\n    HOST: { description: A host., default: db-a }\n';
    const folder = await createProject(body, { env: { ...server.env, USER: 'login' } }, facts);
    expect(await run(folder)).toMatchObject({ exitCode: 0 });
  });

  test('is not committed late while the runner cannot end it', async () => {
    const body = block('sql risk=mutating timeout=2s', slowly(1).repeat(4)) + anything;
    const runner = startCli(await createProject(body), ['run', 'page.md']);
    onTestFinished(() => void runner.kill('SIGKILL'));
    const sleeping = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
    await expect.poll(() => server.query(sleeping)).toBe('1');
    runner.kill('SIGSTOP');
    await expect.poll(countSessions).toBe('0');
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

  for (const { release, path, needsIt } of psqlReleases)
    test.for([
      [`${insert}\n\\copy notes FROM 'missing'`, 'old'],
      ['COPY notes FROM stdin;\nnew\n\\.', 'old new'],
      [`${insert.replace(';', '')} -- the end`, 'old new'],
      [`${insert}\n\\q`, 'old new'],
    ] as const)(
      `that a reader copies is whole with psql ${release}: %j`,
      needsIt,
      async ([code, notes]) => {
        const reader = createReader([page(block('sql name=it risk=mutating', code) + anything)]);
        await paste(reader.offer('it').command.text, `PATH=${dirname(path)}:$PATH`);
        expect(await listNotes()).toBe(notes);
      },
    );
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
