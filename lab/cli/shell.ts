// `runbook-lab shell`: a shell or a command on a host, with the caller's streams.
import { constants } from 'node:os';
import { type FileLabRecord, labFiles } from '../state/labs.ts';
import { LabError } from '../system/error.ts';
import { loadExeca } from '../system/run.ts';

/** `wanted`: a host, or a group for its first host. Returns the command's exit code. */
export async function shell(
  { name, hosts }: FileLabRecord,
  wanted: string,
  command: readonly string[],
): Promise<number> {
  const host =
    hosts.find((each) => each.name === wanted) ?? hosts.find(({ group }) => group === wanted);
  if (host === undefined) {
    const known = hosts.map((each) => each.name).join(', ');
    throw new LabError('usage', `Unexpected host \`${wanted}\`, expected one of ${known}`);
  }
  const execa = await loadExeca();
  const args = [
    'env',
    `TERM=${process.env['TERM'] ?? 'dumb'}`,
    ...(command.length > 0 ? command : ['bash']),
  ];
  const { exitCode, signal } = await execa(labFiles(name).login(host.name), args, {
    stdio: 'inherit',
    reject: false,
  });
  if (signal !== undefined) return 128 + constants.signals[signal];
  if (exitCode !== undefined) return exitCode;
  throw new LabError('machine-failed', `\`${host.name}\` has not booted yet`);
}
