// The masker on the log of a real PostgreSQL server, which talks about passwords without showing one, and then shows one.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { Masker } from '../../../runner/mask/masker.ts';
import { needsPostgresql, startPostgresql } from '../../support/postgresql.ts';

test('only the line with a password is changed', needsPostgresql, async () => {
  const { env, query, stop } = await startPostgresql();
  let stopping: Promise<string> | undefined;
  onTestFinished(async () => void (await (stopping ?? stop())));
  const rules = 'local all app scram-sha-256\nlocal all tester trust\n';
  writeFileSync(join(env.PGHOST, 'data/pg_hba.conf'), rules);
  for (const setting of ["log_statement = 'all'", 'log_connections = on', 'log_duration = on'])
    await query(`ALTER SYSTEM SET ${setting}`);
  await query("ALTER SYSTEM SET password_encryption = 'scram-sha-256'");
  await query('SELECT pg_reload_conf()');
  await expect.poll(() => query('SHOW log_statement'), { timeout: 30_000 }).toBe('all');
  await query("CREATE ROLE app LOGIN PASSWORD 'made-up-4711'");
  await query('CREATE TABLE users (id int PRIMARY KEY, password text NOT NULL, api_token text)');
  await query("INSERT INTO users VALUES (1, '')");
  for (const sql of [
    "INSERT INTO users VALUES (1, '')",
    'INSERT INTO users (id) VALUES (2)',
    'SELECT secret FROM users WHERE password IS NULL',
    'SET ROLE app; SELECT api_token FROM users',
  ])
    await expect(query(sql)).rejects.toThrow('ERROR');
  for (const PGUSER of ['app', 'stranger']) {
    const options = { env: { ...env, PGUSER, PGPASSWORD: 'wrong' }, reject: false };
    expect((await execa('psql', ['-Xwc', 'SELECT 1'], options)).stderr).toContain('FATAL');
  }
  await query('CHECKPOINT');
  stopping = stop();
  const log = await stopping;

  expect(log).toContain('password authentication failed');
  const kept = new Set(new Masker().mask(log).split('\n'));
  expect(log.split('\n').filter((line) => !kept.has(line))).toEqual([
    expect.stringContaining("PASSWORD 'made-up-4711'"),
  ]);
});
