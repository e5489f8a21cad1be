// The processes of hosts on loopback. No namespace ends them with the lab, so each is noted in its host's folder.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { identifyProcess, isAlive, type ProcessIdentity } from '../system/identity.ts';
import { signalProcess } from '../system/processes.ts';

const fileName = 'process.json';

/** `pid`: undefined when the process has ended. */
export function rememberProcess(hostFolder: string, pid: number | undefined): void {
  const identity = pid === undefined ? undefined : identifyProcess(pid);
  writeFileSync(join(hostFolder, fileName), JSON.stringify(identity ?? {}));
}

/** `folder`: that of the lab. */
export function endLeftProcesses(folder: string): void {
  for (const host of readdirSync(folder)) {
    let left: Partial<ProcessIdentity>;
    try {
      left = JSON.parse(readFileSync(join(folder, host, fileName), 'utf8'));
    } catch {
      continue; // This is no host, or its process was never started.
    }
    const { pid, started } = left;
    if (pid !== undefined && started !== undefined && isAlive({ pid, started }))
      signalProcess(pid, 'SIGKILL');
  }
}
