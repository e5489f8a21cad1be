// Describes the environment of a run for its report. Unknown facts are omitted.
import { arch, release, type } from 'node:os';
import { findCommit } from './git-commit.ts';
import type { Io } from './io.ts';

/** The version of bash is not included here: the first shell that starts reports it. */
export function describeEnvironment(io: Io): Readonly<Record<string, string>> {
  const commit = findCommit(io.cwd);
  return {
    os: `${type()} ${release()} ${arch()}`,
    node: process.versions.node,
    ...(commit && { commit }),
  };
}

/** Environment variables of every shell: the caller's, plus those of the config. */
export function shellEnvironment(
  env: Io['env'],
  added: { readonly path: readonly string[]; readonly env: Readonly<Record<string, string>> },
): Record<string, string> {
  const own = Object.entries(env).filter(
    (entry): entry is [string, string] => entry[1] !== undefined,
  );
  const merged = { ...Object.fromEntries(own), ...added.env };
  const path = [...added.path, merged['PATH'] ?? ''].filter((folder) => folder !== '').join(':');
  return { ...merged, ...(path !== '' && { PATH: path }) };
}
