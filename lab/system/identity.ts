// Identifies processes across pid reuse, and the namespaces in which they run.
import { execFileSync } from 'node:child_process';
import { readFileSync, readlinkSync } from 'node:fs';
import { statusOf } from './processes.ts';

/** `started` is only compared, never parsed. */
export type ProcessIdentity = { readonly pid: number; readonly started: string };

/** Undefined if there is no process with this pid. A zombie counts as ended. */
export function identifyProcess(pid: number): ProcessIdentity | undefined {
  if (process.platform !== 'linux') return identifyWithPs(pid);
  const status = statusOf(pid);
  return status && identityOf(pid, status.startTime);
}

/** `startTime`: as Linux reports it, which is unique within one boot. */
export function identityOf(pid: number, startTime: string): ProcessIdentity {
  const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').slice(0, 8);
  return { pid, started: `${boot}/${startTime}` };
}

export function isAlive({ pid, started }: ProcessIdentity): boolean {
  return identifyProcess(pid)?.started === started;
}

/** The identifier of a process's namespace, by default of this process; `none` if it cannot be read. */
export function namespaceOf(kind: 'pid' | 'net', pid: number | 'self' = 'self'): string {
  try {
    return readlinkSync(`/proc/${pid}/ns/${kind}`);
  } catch {
    return 'none';
  }
}

function identifyWithPs(pid: number): ProcessIdentity | undefined {
  try {
    const line = execFileSync('ps', ['-o', 'stat=,lstart=', '-p', String(pid)], {
      encoding: 'utf8',
    });
    const [state = '', ...start] = line.trim().split(/\s+/);
    return state.startsWith('Z') ? undefined : { pid, started: start.join(' ') };
  } catch {
    return undefined;
  }
}
