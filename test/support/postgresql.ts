// A PostgreSQL server of the tests' own, which listens only on a socket in a new folder.
import { chownSync, existsSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { pollUntil } from '../../runner/shell/poll.ts';
import { needs } from './needs.ts';

const programs = globSync('/usr/lib/postgresql/*/bin')
  .toSorted()
  .findLast((folder) => existsSync(join(folder, 'initdb')));

export const needsPostgresql = needs('postgresql', programs !== undefined);

/** The oldest supported psql and the current one, which `scripts/set-up.sh` installs from conda-forge. */
export const psqlReleases = [14, 18].map((release) => {
  const path = resolve(import.meta.dirname, `../../.cache/psql/${release}/bin/psql`);
  return { release, path, needsIt: needs(`psql ${release}`, existsSync(path)) };
});

export type Postgresql = Awaited<ReturnType<typeof startPostgresql>>;

/** The server refuses to run as root. */
export const nobody = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : undefined;

export async function startPostgresql() {
  // Only their own user can enter the tests' temporary folder.
  const socket = mkdtempSync('/tmp/runbooks-pg-');
  if (nobody) chownSync(socket, nobody.uid, nobody.gid);
  const options = { ...nobody, cwd: socket, extendEnv: false, env: { LC_ALL: 'C.UTF-8' } };
  await execa(`${programs}/initdb`, ['-D', 'data', '-U', 'tester', '-A', 'trust', '-N'], options);
  const server = execa(
    `${programs}/postgres`,
    ['-D', 'data', '-F', '-h', '', '-k', socket, '--max_prepared_transactions=2'],
    {
      ...options,
      reject: false,
    },
  );
  const env = { PGHOST: socket, PGUSER: 'tester', PGDATABASE: 'postgres' };
  const query = async (sql: string): Promise<string> =>
    (await execa(`${programs}/psql`, ['-XAtc', sql], { env, extendEnv: false })).stdout;
  /** Resolves to the server's log. */
  const stop = async (): Promise<string> => {
    server.kill('SIGQUIT');
    const { stderr } = await server;
    rmSync(socket, { recursive: true, force: true });
    return stderr;
  };
  const deadline = Date.now() + 30_000;
  await pollUntil(() => existsSync(join(socket, '.s.PGSQL.5432')), 30_000);
  while (!(await query('SELECT 1').catch(() => ''))) {
    if (Date.now() < deadline) continue;
    throw new Error(`PostgreSQL has not started: ${await stop()}`);
  }
  return { env, query, stop };
}
