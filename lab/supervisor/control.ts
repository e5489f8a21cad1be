// The socket of a running lab. It takes the arguments of `runbook-lab fault` and `record`, from the real host or from a scenario.
import { once } from 'node:events';
import { chmodSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { json, text } from 'node:stream/consumers';
import type { LabState } from '../audit/recorder.ts';
import { addFault } from '../faults/command.ts';
import type { MachineFaults } from '../faults/machine-faults.ts';
import { scriptPath } from '../location.ts';
import { labFiles } from '../state/labs.ts';
import { runCommandLine } from '../system/command-line.ts';
import { LabError } from '../system/error.ts';

type Answer = { code: number; stdout: string; stderr: string };

/** Through a descriptor, because the path of a socket is limited to 107 bytes. */
function socketOf(lab: string): string {
  return `/proc/self/fd/${openSync(labFiles(lab).control, 'r')}/socket`;
}

export async function serveControl(
  lab: string,
  faults: MachineFaults,
  record: () => Promise<LabState>,
): Promise<void> {
  const client = readFileSync(scriptPath('control-client.sh'));
  writeFileSync(join(labFiles(lab).control, 'runbook-lab'), client, { mode: 0o755 });
  const server = createServer((incoming, response) => {
    text(incoming)
      .then((body) => answer(body.split('\0').slice(0, -1), faults, record))
      .then(
        (result) => response.end(JSON.stringify(result)),
        () => response.destroy(),
      );
  });
  const path = socketOf(lab);
  await once(server.listen(path), 'listening');
  // On the real host, only root can enter the lab's folder.
  chmodSync(path, 0o666);
}

async function answer(
  args: readonly string[],
  faults: MachineFaults,
  record: () => Promise<LabState>,
): Promise<Answer> {
  const result = { code: 0, stdout: '', stderr: '' };
  const writeOut = (more: string): void => {
    result.stdout += more;
  };
  const writeErr = (more: string): void => {
    result.stderr += more;
  };
  result.code = await runCommandLine(args, { writeOut, writeErr }, (program) => {
    addFault(program, async (work) => writeOut(await work(faults)));
    program
      .command('record', { hidden: true })
      .action(async () => writeOut(`${JSON.stringify(await record())}\n`));
  });
  return result;
}

export async function askSupervisor(lab: string, args: readonly string[]): Promise<Answer> {
  try {
    const sent = request({
      socketPath: socketOf(lab),
      method: 'POST',
      signal: AbortSignal.timeout(300_000),
    });
    sent.end(args.map((word) => `${word}\0`).join(''));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    return (await json(response)) as Answer;
  } catch {
    throw new LabError(
      'machine-failed',
      `\`${lab}\` does not answer: it may be starting or ending`,
    );
  }
}
