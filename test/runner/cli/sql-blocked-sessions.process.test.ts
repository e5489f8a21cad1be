// The PostgreSQL example's page for blocked sessions, against a server without a lab.
import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { needsPostgresql, startPostgresql } from '../../support/postgresql.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { runCli } from './run-cli.ts';

const update = 'UPDATE jobs SET n = 2;';

/** Runs the page as `role`, after one session has typed `blocker`, and while another waits with `request`. */
async function runPage(blocker: string, request: string, role = 'tester') {
  const server = await startPostgresql();
  onTestFinished(async () => void (await server.stop()));
  await server.query('CREATE TABLE jobs AS SELECT 1 AS n; CREATE ROLE plain LOGIN');
  const type = (text: string) => {
    const session = execa('psql', ['-X'], { env: server.env, reject: false });
    onTestFinished(() => void session.kill('SIGKILL'));
    session.stdin.write(`${text}\n`);
  };
  const count = (rows: string) => () => server.query(`SELECT count(*) FROM ${rows}`);
  type(`${blocker} SET application_name = 'ready';`);
  await expect.poll(count("pg_stat_activity WHERE application_name = 'ready'")).toBe('1');
  type(request);
  await expect.poll(count('pg_locks WHERE NOT granted')).toBe(request === '' ? '0' : '1');

  const live = { policy: 'open', env: { ...server.env, PGUSER: role } };
  const folder = await scratchFolder({
    'runbook.config.mjs': `export const config = ${JSON.stringify({ targets: { live } })};`,
    'page.md': readFileSync('examples/postgresql/pages/blocking-lock.md', 'utf8'),
  });
  const { exitCode, stdout } = await runCli(folder, ['run', 'page.md', '--target', 'live']);
  return { exitCode, stdout, waiting: await count('pg_locks WHERE NOT granted')() };
}

describe('the page for blocked sessions', needsPostgresql, () => {
  test.for([
    ['nobody waits', '', ''],
    ['it has ended an idle session', `BEGIN; ${update}`, update],
  ] as const)('is done when %s', async ([, blocker, request]) => {
    expect(await runPage(blocker, request)).toMatchObject({ exitCode: 0, waiting: '0' });
  });

  test.for([
    ['COMMIT PREPARED', `BEGIN; ${update} PREPARE TRANSACTION 'pay';`, update, 'tester'],
    ['release the lock', 'SELECT pg_advisory_lock(1);', 'SELECT pg_advisory_lock(1);', 'tester'],
    ['pg_read_all_stats', `BEGIN; ${update}`, update, 'plain'],
  ] as const)('stops while a client waits, and says "%s"', async ([advice, ...situation]) => {
    const { stdout, ...end } = await runPage(...situation);
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain(advice);
    expect(end).toEqual({ exitCode: 4, waiting: '1' });
  });
});
