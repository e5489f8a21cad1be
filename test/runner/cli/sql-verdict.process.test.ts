// An SQL change is committed only after its verdict, and one that was rolled back is not in effect.
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { block } from '../../support/judge-page.ts';
import { needsPostgresql, type Postgresql, startPostgresql } from '../../support/postgresql.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { oldBash } from '../../support/shell.ts';
import { inFolder } from '../consent/person.ts';
import { approve, connect } from '../servers/mcp/assistant.ts';
import { page, runCli } from './run-cli.ts';

const cancel = (where = 'true', more = '') =>
  block(
    'sql name=cancel risk=mutating',
    `UPDATE orders SET state = 'canceled' WHERE ${where};${more}`,
  );
const oneRow = block('text expect', 'UPDATE 1');
const undo = block('sql undo', 'DELETE FROM orders;');
const table = (then: string) =>
  `| If it reports | Then |\n| --- | --- |\n| \`UPDATE 1\` | Continue |\n| anything else | ${then} |\n\n`;
const rolledBack = /Rolled\s+back,\s+so\s+the\s+step\s+has\s+changed\s+nothing/;
const untouched = 'stuck stuck';

/** Like `ssh`, this delivers the standard output later than the standard error. */
const lagging = `#!/bin/bash
psql "$@" | while IFS= read -r line; do sleep 0.3; printf '%s\\n' "$line"; done
exit "\${PIPESTATUS[0]}"
`;

describe('an SQL change', needsPostgresql, () => {
  let server: Postgresql;
  beforeAll(async () => {
    server = await startPostgresql();
  }, 120_000);
  afterAll(() => server?.stop());
  beforeEach(async () => {
    await server.query(
      "DROP TABLE IF EXISTS orders; CREATE TABLE orders AS SELECT generate_series(1, 2) AS id, 'stuck' AS state",
    );
  });
  const listStates = () => server.query("SELECT string_agg(state, ' ' ORDER BY id) FROM orders");

  async function open(body: string, { files = {}, facts = '', config = {} } = {}) {
    const { env } = server;
    const targets = {
      here: { policy: 'open', env },
      there: { policy: 'open', env, shell: 'env' },
      old: { policy: 'open', env, shell: `env PATH=${oldBash.PATH}` },
      slow: { policy: 'open', env, clients: { sql: './lagging' } },
      production: { policy: 'production', env },
    };
    const rules = { 'check/unverified-change': 'off' };
    const all = { template: [], rules, local: true, env, targets, ...config };
    const folder = await scratchFolder({
      'runbook.config.mjs': `export const config = ${JSON.stringify(all)};`,
      'docs/a.md': page(`## Steps\n\n${body}`, facts),
      lagging,
      ...files,
    });
    chmodSync(join(folder, 'lagging'), 0o755);
    const runbook = async (words: string) => {
      const { exitCode, stdout, stderr } = await runCli(folder, [...words.split(' '), 'docs/a.md']);
      return { exitCode, output: stdout + stderr };
    };
    /** The person quits when the answers are used up. */
    const guide = (words: readonly string[], ...answers: string[]) =>
      inFolder(folder, ['guide', 'docs/a.md', '--target', 'here', ...words], () => answers.shift());
    return {
      folder,
      runbook,
      guide,
      readPage: () => readFileSync(join(folder, 'docs/a.md'), 'utf8'),
    };
  }

  for (const [words, options] of [
    ['run', {}],
    ['run --target here', {}],
    ['run --target there', {}],
    ['run --target slow', {}],
    ['run --target old', oldBash.needsIt],
  ] as const)
    test(`changes only as many rows as its sample says, in \`${words}\``, options, async () => {
      const { exitCode, output } = await (await open(cancel() + oneRow + undo)).runbook(words);
      expect(output).toMatch(rolledBack);
      expect(output).toContain('UPDATE 2');
      expect(output).not.toContain('--undo');
      expect([exitCode, await listStates()]).toEqual([1, untouched]);
      const right = await open(cancel('id = 1') + oneRow);
      expect(await right.runbook(words)).toMatchObject({ exitCode: 0 });
      expect(await listStates()).toBe('canceled stuck');
    });

  test('is rolled back for an assistant, who is told so', async () => {
    const { folder } = await open(cancel() + oneRow + undo);
    const assistant = await connect(folder, ['--target', 'here']);
    const run = await assistant.start('a');
    await approve(folder, await run.run('cancel'), 'here');
    expect((await run.run('cancel')).text).toMatch(rolledBack);
    expect((await run.end()).text).not.toContain('--undo');
    expect(await listStates()).toBe(untouched);
  });

  test.for([
    ['Stop: call the owner', untouched],
    ['Undo', untouched],
    ['Continue', 'canceled canceled'],
  ] as const)('with the row “%s” leaves the orders %s', async ([then, states]) => {
    const { runbook } = await open(cancel() + table(then) + undo);
    const { output } = await runbook('run --target here');
    expect(rolledBack.test(output), output).toBe(states === untouched);
    expect(await listStates()).toBe(states);
  });

  test('whose row says Undo takes back the earlier change, and not itself', async () => {
    const first =
      block('sql name=add risk=mutating', "INSERT INTO orders VALUES (3, 'new');") +
      block('sql undo', 'DELETE FROM orders WHERE id = 3;');
    const { runbook } = await open(first + cancel() + table('Undo') + undo);
    await runbook('run --target here');
    expect(await listStates()).toBe(untouched);
  });

  test('that a row has rolled back is judged so from its record too', async () => {
    const rows = table('Undo, then continue with [the end](#the-end)');
    const end = `### The end\n\n${block('sql risk=read-only', 'SELECT 1;')}`;
    const { runbook } = await open(cancel() + rows + undo + end);
    const ran = await runbook('run');
    expect([ran.exitCode, ran.output]).toEqual([0, expect.stringMatching(rolledBack)]);
    expect(await runbook('judge')).toMatchObject({ exitCode: 0 });
    expect(await listStates()).toBe(untouched);
  });

  test('that has failed with an error has nothing to undo', async () => {
    const { runbook, guide } = await open(cancel('id = 1', ' SELECT 1 / 0;') + undo);
    expect((await runbook('run --target here')).output).toMatch(rolledBack);
    await guide(['--undo'], 'y', 'y');
    expect(await listStates()).toBe(untouched);
  });

  test('is tried again without an undo, also after the guide is resumed', async () => {
    const { guide } = await open(cancel("state = 'stuck'") + oneRow + undo);
    const first = await guide([], 'y', 'r', 'y');
    expect(first).not.toMatch(/u undo|undo-cancel/);
    await server.query("UPDATE orders SET state = 'paid' WHERE id = 2");
    expect(await guide(['--resume'], 'y')).not.toContain('undo-cancel');
    expect(await listStates()).toBe('canceled paid');
  });

  test.for([[['s']], [['c', '1']]] as const)(
    'stays rolled back if the operator goes on with %j',
    async ([answers]) => {
      const rows = table('Continue').replace('anything else', '`UPDATE 0`');
      const { guide } = await open(cancel() + rows + undo);
      expect(await guide([], 'y', ...answers, 'It is fine')).toMatch(rolledBack);
      await guide(['--undo'], 'y', 'y');
      expect(await listStates()).toBe(untouched);
    },
  );

  test('keeps its undo if it has called a function that acts outside the transaction', async () => {
    const { runbook } = await open(cancel('true', ' SELECT pg_reload_conf();') + oneRow + undo);
    const { output } = await runbook('run --target here');
    expect(output).toMatch(/`pg_reload_conf\(\)`\s+may\s+have\s+acted/);
    expect(output).toContain('--undo');
    expect(await listStates()).toBe(untouched);
  });

  test('fails, and is not in effect, if the server refuses its COMMIT', async () => {
    // The server runs the query of such a cursor at the commit.
    const cursor = ' DECLARE late CURSOR WITH HOLD FOR SELECT 1 / (id - 1) FROM orders;';
    const { runbook } = await open(cancel('id = 1', cursor) + undo);
    const { exitCode, output } = await runbook('run --target there');
    expect(output).toContain('division by zero');
    expect(output).toMatch(rolledBack);
    expect(output).not.toContain('--undo');
    expect([exitCode, await listStates()]).toEqual([1, untouched]);
  });

  test('may be in effect if its connection is lost during the COMMIT', async () => {
    const cursor = ' DECLARE late CURSOR WITH HOLD FOR SELECT leave();';
    await server.query(
      'CREATE FUNCTION leave() RETURNS void LANGUAGE sql AS $$ SELECT pg_terminate_backend(pg_backend_pid()); SELECT pg_sleep(5) $$',
    );
    const { runbook } = await open(cancel('id = 1', cursor) + undo);
    const { output } = await runbook('run --target here');
    expect(output).toContain('The COMMIT had been sent');
    expect(output).toContain('--undo');
  });

  test('keeps its sample in `update`, until the writer takes the new one', async () => {
    const { runbook, readPage } = await open(cancel() + oneRow);
    const { exitCode, output } = await runbook('update');
    expect([exitCode, output]).toEqual([1, expect.stringContaining('--step cancel')]);
    expect(readPage()).toContain('UPDATE 1');
    await runbook('update --step cancel');
    expect(readPage()).toContain('UPDATE 2');
    expect(await listStates()).toBe(untouched);
  });

  test('on a fixture is committed by `update` with its new sample, and not by a test', async () => {
    const count = block(
      'sql risk=read-only',
      "SELECT count(*) FROM orders WHERE state = 'canceled';",
    );
    const body =
      cancel() + oneRow + count + block('text expect', ' count', '-------', '     1', '(1 row)');
    const fixture = `---\ntitle: Shop\nfixture: {}\n---\n\n## Setup\n\n${block('bash risk=read-only', 'true')}`;
    const files = { 'docs/_fixtures/shop.md': fixture };
    const { runbook, readPage } = await open(body, { files, facts: '  fixture: shop\n' });
    expect((await runbook('run')).output).toMatch(rolledBack);
    expect(await listStates()).toBe(untouched);
    expect(await runbook('update')).toMatchObject({ exitCode: 0 });
    expect(readPage()).toMatch(/UPDATE 2.*\s2\n\(1 row\)/s);
  });

  describe('with a file behind `\\i`', () => {
    const include = (risk: string) =>
      block(`sql name=load risk=${risk}`, 'SELECT 1;', '\\i sql/a.sql');

    test('stays in effect if psql has read a newer file, which commits', async () => {
      const write = `echo "UPDATE orders SET state = 'paid'; COMMIT;" >sql/a.sql`;
      const body =
        block('bash name=write risk=mutating', write) + include('mutating') + oneRow + undo;
      const { runbook } = await open(body, { files: { 'sql/a.sql': 'SELECT 1;' } });
      const { output } = await runbook('run --target here');
      expect(await listStates()).toBe('paid paid');
      expect(output).not.toMatch(rolledBack);
      expect(output).toContain('`load` (begun, but did not succeed)');
    });

    test('is refused by a policy for what a file of that file does, also after an edit of it', async () => {
      const files = { 'sql/a.sql': '\\ir b.sql', 'sql/b.sql': "UPDATE orders SET state = 'paid'" };
      const { folder, runbook } = await open(include('mutating'), { files });
      const words = 'run --target production --confirm production';
      expect(await runbook(words)).toMatchObject({ exitCode: 0 });
      writeFileSync(join(folder, 'sql/b.sql'), '\uFEFFDROP TABLE orders;\r\n');
      expect((await runbook(words)).output).toContain('destructive (DROP TABLE)');
      expect(await listStates()).toBe('paid paid');
    });

    test.for([
      ['read-only', 'SELECT pg_terminate_backend(1);', 'check/read-only-change'],
      ['mutating', 'TRUNCATE orders;', 'check/understated-risk'],
      ['mutating', '\\connect other', 'check/sql-session'],
      ['mutating', 'BEGIN; DELETE FROM orders;', 'check/sql-across-steps'],
    ] as const)('that is %s and has `%s` gets %s at its command', async ([risk, text, code]) => {
      const files = { 'docs/sql/a.sql': `-- One\n-- Two\n${text}` };
      const { runbook } = await open(include(risk), { files, config: { folder: 'page' } });
      const { diagnostics } = JSON.parse((await runbook('check --json')).output);
      expect(diagnostics).toContainEqual(
        expect.objectContaining({ code, span: expect.objectContaining({ line: 14 }) }),
      );
    });

    test('has no transaction around a file with its own, and gives it the values of the page', async () => {
      const text =
        "\\set ON_ERROR_STOP on\nBEGIN; UPDATE orders SET state = :'STATE'; COMMIT;\nVACUUM orders;";
      const facts = '  parameters:\n    STATE: { description: A state., default: paid }\n';
      const { runbook } = await open(include('mutating'), { files: { 'sql/a.sql': text }, facts });
      expect(await runbook('run')).toMatchObject({ exitCode: 0 });
      expect(await listStates()).toBe('paid paid');
    });

    test('that cannot be read has an unknown risk, and `check` refuses it only if it is read-only', async () => {
      expect((await (await open(include('read-only'))).runbook('check')).output).toContain(
        'cannot be read',
      );
      const { runbook } = await open(include('mutating'));
      expect(await runbook('check')).toMatchObject({ exitCode: 0 });
      expect((await runbook('run --target production --confirm production')).output).toContain(
        'destructive (\\i sql/a.sql, which cannot be read)',
      );
    });
  });
});
