// The start of a lab from a file, in its supervisor: boots the hosts, sets them up, and saves them if that is asked for.
import { createRecorder } from '../audit/recorder.ts';
import { MachineFaults } from '../faults/machine-faults.ts';
import type { Host } from '../file/host.ts';
import { sharedFolder } from '../file/plan.ts';
import { type FileLabRecord, labFiles } from '../state/labs.ts';
import type { Problem } from '../supervisor/protocol.ts';
import type { Supervisor } from '../supervisor/supervisor.ts';
import { LabError } from '../system/error.ts';
import { bootHosts, isSaved } from './boot.ts';
import { serveCommands } from './commands.ts';
import { copyCommonFiles, saveDisk } from './saved-disks.ts';
import { setUpHosts } from './set-up.ts';
import type { FileLabSpec } from './spec.ts';

export async function start(
  spec: FileLabSpec,
  supervisor: Supervisor<FileLabRecord>,
): Promise<FileLabRecord> {
  const { plan, restoreFrom, keepsFailed } = spec;
  const running = { ...spec.record, phase: 'running' } as const;
  const source = restoreFrom ? ' from the saved setup' : '';
  supervisor.report(`booting ${plan.hosts.length} machines${source}`);
  const hosts = await bootHosts(spec);
  try {
    await prepareHosts(hosts, spec, supervisor);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    if (keepsFailed) supervisor.publish(running);
    const advice = keepsFailed
      ? `${running.name} is still running: look with \`runbook-lab shell HOST\`, then \`runbook-lab down\``
      : 'to inspect the machines, repeat `up` with `--keep`';
    throw new LabError(error.code, error.message, [...error.details, advice]);
  }
  supervisor.publish(running);
  return running;
}

export function explain(error: unknown): Problem {
  if (error instanceof LabError)
    return { kind: error.code, message: error.message, details: error.details, hint: error.hint };
  const details = String((error as Error).stack ?? error).split('\n');
  return { kind: 'supervisor-failed', message: 'The supervisor failed', details };
}

async function prepareHosts(
  hosts: readonly Host[],
  spec: FileLabSpec,
  supervisor: Supervisor<FileLabRecord>,
): Promise<void> {
  const { saveTo } = spec;
  const files = labFiles(spec.record.name);
  const record = createRecorder(
    hosts.map(({ machine }) => machine),
    { folder: files.shared, mount: sharedFolder },
  );
  await serveCommands(supervisor, files.control, new MachineFaults(hosts), record);
  const wanted = saveTo ? hosts.filter(isSaved) : hosts;
  await setUpHosts(wanted, spec, (stage) => supervisor.report(stage));
  if (!saveTo) return;
  supervisor.report('saving the setup; this happens once for these hosts and files');
  await Promise.all(wanted.map((host) => saveDisk(host, saveTo)));
  await copyCommonFiles(files.folder, saveTo);
}
