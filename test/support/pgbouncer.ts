// A PgBouncer in transaction mode before the tests' own server. It listens on a second socket in that server's folder.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import { findProgram } from '../../scripts/processes/find-program.ts';
import { needs } from './needs.ts';
import { nobody, type Postgresql } from './postgresql.ts';

const program = findProgram('pgbouncer') ?? '/usr/sbin/pgbouncer';
const port = 6432;

export const needsPgbouncer = needs('pgbouncer', existsSync(program));

/** It ends with the running test. */
export async function startPgbouncer({ env }: Postgresql) {
  const folder = env.PGHOST;
  const config = join(folder, 'pgbouncer.ini');
  writeFileSync(
    config,
    `[databases]\n* = host=${folder} user=${env.PGUSER}\n[pgbouncer]\nunix_socket_dir = ${folder}\nlisten_port = ${port}\nauth_type = any\nadmin_users = ${env.PGUSER}\npool_mode = transaction\n`,
  );
  const pooler = execa(program, [config], { ...nobody, cwd: folder, reject: false });
  onTestFinished(async () => {
    pooler.kill('SIGKILL');
    await pooler;
  });
  const order = (command: string) =>
    execa('psql', ['-X', '-p', `${port}`, '-d', 'pgbouncer', '-c', command], { env });
  await expect.poll(() => order('SHOW VERSION')).toMatchObject({ exitCode: 0 });
  return { port, order };
}
