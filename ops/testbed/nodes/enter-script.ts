// Generates the scripts that lead onto a node's host. Plain sh, because runbooks and the `ssh` stand-in run them often.
import { writeFileSync } from 'node:fs';
import * as shlex from 'shlex';
import { nodeFiles } from '../state/layout.ts';
import type { Environments } from './environment.ts';

/** Command prefixes that end with `env`, for root and for a login. */
export type Entrances = { readonly root: readonly string[]; readonly login: readonly string[] };

export function writeEnterScripts(
  folder: string,
  id: string,
  { release, host, node }: Environments,
  { root, login }: Entrances,
): void {
  const files = nodeFiles(folder, id);
  const { PATH: _path, ...environment } = host;
  // The caller's PATH with the host's programs first: `engram` is the host's current release.
  const path = `PATH=${shlex.quote(release)}:"$PATH"`;
  writeScript(files.enter, [...root, ...assignments({ ...environment, USER: 'root' }), path]);
  const { ENGRAM_OPS_HOST, CURL_HOME } = environment;
  const fresh = { HOME: files.loginHome, USER: 'ops', LANG: 'C.UTF-8', ENGRAM_OPS_HOST, CURL_HOME };
  writeScript(files.login, [...login, ...assignments(fresh), path]);
  const defaults = Object.entries(node).map(
    ([name, value]) => `[ "\${${name}+set}" ] || export ${name}=${shlex.quote(value)}\n`,
  );
  writeFileSync(files.defaults, defaults.join(''));
}

function assignments(values: Readonly<Record<string, string | undefined>>): readonly string[] {
  return Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [shlex.quote(`${name}=${value}`)],
  );
}

/** Writes a script that runs its arguments behind this prefix. */
export function writeScript(path: string, prefix: readonly string[]): void {
  writeFileSync(path, `#!/bin/sh\nexec ${prefix.join(' ')} "$@"\n`, { mode: 0o755 });
}
