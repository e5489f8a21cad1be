// Runs inside the namespaces of a lab: reads its spec from stdin, brings it up, and serves it until its time is over.
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { createRecorder } from '../audit/recorder.ts';
import { MachineFaults } from '../faults/machine-faults.ts';
import { sharedFolder } from '../file/plan.ts';
import { labFiles } from '../state/labs.ts';
import { LabError } from '../system/error.ts';
import { bootHosts, isSaved } from './boot.ts';
import { serveControl } from './control.ts';
import type { LabSpec, Progress } from './protocol.ts';
import { copyCommonFiles, saveDisk } from './saved-disks.ts';
import { setUpHosts } from './set-up.ts';

export async function supervise(): Promise<void> {
  const say = (progress: Progress): void =>
    void process.stdout.write(`${JSON.stringify(progress)}\n`);
  const lines = createInterface({ input: process.stdin });
  // Nobody would know of a lab whose `up` was interrupted.
  const end = (): never => process.exit();
  lines.on('close', end);
  const [line] = (await once(lines, 'line')) as [string];
  const spec = JSON.parse(line) as LabSpec;
  const detach = (): void => {
    lines.off('close', end);
    setTimeout(end, Date.parse(spec.record.endsAt) - Date.now());
  };
  const { saveTo, restoreFrom } = spec;
  let hasBooted = false;
  try {
    say({
      stage: `booting ${spec.plan.hosts.length} machines${restoreFrom ? ' from the saved setup' : ''}`,
    });
    const hosts = await bootHosts(spec);
    hasBooted = true;
    const share = { folder: labFiles(spec.record.name).shared, mount: sharedFolder };
    const record = createRecorder(
      hosts.map(({ machine }) => machine),
      share,
    );
    await serveControl(spec.record.name, new MachineFaults(hosts), record);
    const wanted = saveTo ? hosts.filter(isSaved) : hosts;
    await setUpHosts(wanted, spec, (stage) => say({ stage }));
    if (saveTo) {
      say({ stage: 'saving the setup; this happens once for these hosts and files' });
      await Promise.all(wanted.map((host) => saveDisk(host, saveTo)));
      await copyCommonFiles(labFiles(spec.record.name).folder, saveTo);
    } else detach();
    say({ isUp: true });
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    const isKept = hasBooted && spec.keepsFailed;
    if (isKept) detach();
    const hint = isKept
      ? `${spec.record.name} is still running: look with \`runbook-lab shell HOST\`, then \`runbook-lab down\``
      : 'to inspect the machines, repeat `up` with `--keep`';
    const details = hasBooted ? [...error.details, hint] : error.details;
    say({ error: { code: error.code, message: error.message, details, isKept } });
  }
}
