// `runbook-lab down`.
import { isRunning, type LabRecord, removeLab } from '../state/labs.ts';
import { LabError } from '../system/error.ts';
import { signalProcess } from '../system/processes.ts';
import { waitUntil } from '../system/wait.ts';

export async function endLab(record: LabRecord): Promise<void> {
  const { name, reaper } = record;
  if (isRunning(record)) signalProcess(reaper.pid, 'SIGTERM');
  if (!(await waitUntil(() => !isRunning(record), { timeoutMs: 60_000, intervalMs: 20 })))
    throw new LabError(
      'machine-failed',
      `\`${name}\` (process ${reaper.pid}) did not end within a minute`,
    );
  // A reaper that had only just started has not done so.
  removeLab(name, reaper.pid);
}
