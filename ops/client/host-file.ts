// Files on a node's host: gives `host/` the login and Engram's paths, and translates its errors.

import * as shlex from 'shlex';
import {
  type Edit,
  type Edited,
  type EditOptions,
  editFile,
  type HostFile,
  type Login,
  type Reversal,
  readFile,
  replaceFile,
  revertFile,
} from '../../host/index.ts';
import { Failure } from '../cli/failure.ts';
import type { ProcessResult } from '../cli/run-program.ts';
import { throwAsFailure } from './host-error.ts';
import { adviseOnLogin, configWord, loginFailed, runOverSsh } from './ssh.ts';

export type Host = { readonly node: string; readonly environment: NodeJS.ProcessEnv };

export const configPath = '/etc/engram/engram.toml';
/** What engram-ops keeps on a host. Only root can read it. */
export const keptFolder = '/var/backups/engram';

const timeoutMs = 60_000;

export function runOnHost(
  host: Host,
  script: string,
  input?: string | Buffer,
): Promise<ProcessResult> {
  return runOverSsh(host.node, script, host.environment, timeoutMs, input);
}

/** Returns stdout. `what`: such as `read /etc/hosts`. */
export function requireSuccess(
  { node }: Host,
  { code, out, err }: Pick<ProcessResult, 'code' | 'out' | 'err'>,
  what: string,
): string {
  if (code === 0) return out;
  throw new Failure('could-not', `Could not ${what} on ${node}`, {
    details: code === null ? ['timed out'] : err.split(/\r?\n/).filter((line) => line !== ''),
    hint:
      code === loginFailed ? adviseOnLogin(node) : 'fix the cause and run the same command again',
  });
}

function describeLogin(host: Host, prelude = ''): Login {
  return {
    node: host.node,
    privateFolder: keptFolder,
    command: `engram-ops ssh ${host.node}`,
    quotePath: (path) => (path === configPath ? configWord : shlex.quote(path)),
    run: (script, input) => runOnHost(host, `${prelude}${script}`, input),
    requireSuccess: (ran, what) => requireSuccess(host, ran, what),
  };
}

export function readHostFile(host: Host, path: string): Promise<HostFile> {
  return readFile(describeLogin(host), path).catch(throwAsFailure);
}

/** Any login can lock this folder. A host without `flock` still has the comparison just before the rename. */
const takeTurns = 'exec 9< /etc; ! command -v flock > /dev/null || flock -w 30 9 || exit\n';

/** Refuses if the content is no longer `from`, also if two callers come at once. Null stands for no file. */
export function replaceHostFile(
  host: Host,
  path: string,
  from: Buffer | null,
  to: Buffer | null,
): Promise<void> {
  return replaceFile(describeLogin(host, takeTurns), path, from, to).catch(throwAsFailure);
}

export function editHostFile(
  host: Host,
  path: string,
  edit: Edit,
  options: EditOptions,
): Promise<Edited> {
  return editFile(describeLogin(host), path, edit, options).catch(throwAsFailure);
}

export function revertHostFile(
  host: Host,
  path: string,
  reversal: Reversal,
  options: EditOptions,
): Promise<Edited> {
  return revertFile(describeLogin(host), path, reversal, options).catch(throwAsFailure);
}
