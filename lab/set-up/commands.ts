// The commands that a lab from a file takes on its control socket: the arguments of `runbook-lab fault` and `record`, from
// the real host or from a scenario.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LabState } from '../audit/recorder.ts';
import { addFault } from '../faults/command.ts';
import type { MachineFaults } from '../faults/machine-faults.ts';
import { scriptPath } from '../location.ts';
import { type FileLabRecord, labFiles } from '../state/labs.ts';
import { askSupervisor, shareControl } from '../supervisor/control.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';
import { runCommandLine } from '../system/command-line.ts';
import { LabError } from '../system/error.ts';

type Answer = { code: number; stdout: string; stderr: string };

/** `shared`: the folder in which scenarios find the socket and its client. */
export async function serveCommands(
  supervisor: Supervisor<FileLabRecord>,
  shared: string,
  faults: MachineFaults,
  record: () => Promise<LabState>,
): Promise<void> {
  const client = readFileSync(scriptPath('control-client.sh'));
  writeFileSync(join(shared, 'runbook-lab'), client, { mode: 0o755 });
  await supervisor.listen(({ body }) => answer(body.split('\0').slice(0, -1), faults, record));
  shareControl(supervisor.folder, shared);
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

export async function sendCommand(lab: string, args: readonly string[]): Promise<Answer> {
  const outcome = await askSupervisor<Answer>(labFiles(lab).folder, {
    method: 'POST',
    path: '/',
    body: args.map((word) => `${word}\0`).join(''),
    timeoutMs: 300_000,
  });
  if ('value' in outcome) return outcome.value;
  throw new LabError('machine-failed', `\`${lab}\` does not answer: it may be starting or ending`);
}
