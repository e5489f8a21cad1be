// Runs `engram` on a host or in a pod. The node's environment has the credentials of the backup location.

import * as shlex from 'shlex';
import { Failure } from '../../cli/failure.ts';
import type { ProcessResult } from '../../cli/run-program.ts';
import type { Connection } from '../../client/connection.ts';
import { engramWord, runOverSsh } from '../../client/ssh.ts';

/** Timeout of one export or verification. Ends a hung network share, but not a large export. */
export const carryMs = 4 * 3_600_000;

/** `command` is a line for a shell, which begins with `engram`. */
export function runOn(
  node: string,
  command: string,
  connection: Connection,
): Promise<ProcessResult> {
  const { statefulSet, environment } = connection;
  if (statefulSet) return statefulSet.exec(node, ['sh', '-c', command], carryMs);
  // Only `engram` runs as root, so that the user of a scheduled job needs no other sudo rights.
  const script = `sudo -n ${engramWord}${command.slice('engram'.length)}`;
  return runOverSsh(node, script, environment, carryMs);
}

/** Runs an `engram backup` subcommand that reads or prunes the destination, and returns its output. */
export async function readOn(
  node: string,
  words: readonly string[],
  connection: Connection,
): Promise<string> {
  const command = shlex.join(['engram', 'backup', ...words]);
  const { code, out, err } = await runOn(node, command, connection);
  if (code === 0) return out;
  throw new Failure('check-failed', `\`${command}\` failed on ${node}`, {
    hint: 'an older backup is never pruned before the new one is verified',
    details: listLines(`${out}${err}`),
  });
}

export function listLines(output: string): readonly string[] {
  return output.split('\n').filter((line) => line.trim() !== '');
}
