// Generates the scripts that lead onto a node's host. Plain sh, because runbooks and the `ssh` stand-in run them often.
import { writeFileSync } from 'node:fs';
import { nodeFiles } from '../layout.ts';
import type { ClusterRecord } from '../state/record.ts';
import { quoteWord } from '../words.ts';
import {
  becomeRoot,
  hostEnvironment,
  hostPrograms,
  nodeEnvironment,
  withoutMounting,
} from './place.ts';

/** `hostPid`: first process of the host, as seen from the operator's environment; undefined in loopback mode. */
export function writeEnterScripts(
  record: ClusterRecord,
  folder: string,
  id: string,
  hostPid: number | undefined,
): void {
  const files = nodeFiles(folder, id);
  const { PATH: _path, ...environment } = hostEnvironment(record, folder, id);
  // The caller's PATH with the host's programs first: `engram` is the host's current release.
  const path = `PATH=${quoteWord(hostPrograms(folder, id))}:"$PATH"`;
  const inside = (views: string): readonly string[] =>
    hostPid === undefined
      ? []
      : [`nsenter --target ${hostPid} --preserve-credentials --net --uts --pid ${views} --`];
  writeScript(files.enter, [
    ...inside(`--user --mount=/proc/${hostPid}/fd/7`),
    ...(hostPid === undefined ? [] : [withoutMounting]),
    'env -u ENGRAM_OPS_SUDO',
    ...(hostPid === undefined ? [] : ['--chdir="$PWD"']),
    ...[...assignments({ ...environment, USER: 'root' }), path],
  ]);
  const { ENGRAM_OPS_HOST, CURL_HOME } = environment;
  const sudo = hostPid === undefined ? undefined : becomeRoot;
  writeScript(files.login, [
    ...inside('--user=/proc/1/fd/9 --mount'),
    'env -i',
    ...(hostPid === undefined ? [] : [quoteWord(`--chdir=${files.loginHome}`)]),
    ...assignments({ HOME: files.loginHome, USER: 'ops', LANG: 'C.UTF-8' }),
    ...[...assignments({ ENGRAM_OPS_HOST, CURL_HOME, ENGRAM_OPS_SUDO: sudo }), path],
  ]);
  const defaults = Object.entries(nodeEnvironment(record, folder, id)).map(
    ([name, value]) => `[ "\${${name}+set}" ] || export ${name}=${quoteWord(value)}\n`,
  );
  writeFileSync(files.defaults, defaults.join(''));
}

function assignments(values: Readonly<Record<string, string | undefined>>): readonly string[] {
  return Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [quoteWord(`${name}=${value}`)],
  );
}

/** Writes a script that runs its arguments behind this prefix. */
export function writeScript(path: string, prefix: readonly string[]): void {
  writeFileSync(path, `#!/bin/sh\nexec ${prefix.join(' ')} "$@"\n`, { mode: 0o755 });
}
