// Changes the working directory and the environment of the test's own process.
import { tmpdir } from 'node:os';

/** As the worker has found it. A file whose tests are all skipped runs no hook, so it leaves its own folder in `TMPDIR`. */
export const firstTemporaryFolder = tmpdir();

type Environment = Readonly<Record<string, string | undefined>>;

/** Returns a function that brings back both as they were. */
export function replaceSurroundings(cwd: string, env: Environment): () => void {
  const before = { cwd: process.cwd(), env: { ...process.env } };
  enter(cwd, env);
  return () => enter(before.cwd, before.env);
}

function enter(cwd: string, env: Environment): void {
  process.chdir(cwd);
  for (const name of Object.keys(process.env))
    if (env[name] === undefined) delete process.env[name];
  for (const [name, value] of Object.entries(env))
    if (value !== undefined) process.env[name] = value;
}
