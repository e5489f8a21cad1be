// Ends processes with SIGTERM, then with SIGKILL.
import { pollUntil } from './poll.ts';
import { listPids, readProcess } from './process-table.ts';

/** Milliseconds between TERM and KILL, for a daemon to flush its data and remove its pid file. */
export const graceDefaultMs = 2000;

// A process that survives SIGKILL hangs in the kernel, for example on a dead network disk. Longer waits are useless.
const afterKillMs = 5000;

// Checking whether a group is empty is cheap. Recognizing its zombies requires reading the state of every process.
const emptySoonMs = 3;

/** Sends TERM, and KILL after `graceMs`. Resolves to true when the group is gone, to false if it does not end. */
export async function endProcessGroup(group: number, graceMs: number): Promise<boolean> {
  // After a shell has exited, its group is usually empty or about to be, so the cheap check comes first.
  const isEmpty = (): boolean => !signalProcess(-group, 0);
  if (isEmpty()) return true;
  signalProcess(-group, 'SIGTERM');
  // A stopped process only handles SIGTERM after it continues.
  signalProcess(-group, 'SIGCONT');
  if (await pollUntil(isEmpty, Math.min(graceMs, emptySoonMs))) return true;
  if (await pollUntil(() => !isGroupAlive(group), graceMs)) return true;
  signalProcess(-group, 'SIGKILL');
  return pollUntil(() => !isGroupAlive(group), afterKillMs);
}

/** Like `endProcessGroup`, for single processes. */
export async function endProcesses(pids: readonly number[], graceMs: number): Promise<boolean> {
  const started = new Map(pids.map((pid) => [pid, readProcess(pid)?.startedAt]));
  const left = (): readonly number[] =>
    pids.filter((pid) => {
      const facts = readProcess(pid);
      return facts !== undefined && facts.state !== 'Z' && facts.startedAt === started.get(pid);
    });
  for (const pid of left()) signalProcess(pid, 'SIGTERM');
  if (await pollUntil(() => left().length === 0, graceMs)) return true;
  for (const pid of left()) signalProcess(pid, 'SIGKILL');
  return pollUntil(() => left().length === 0, afterKillMs);
}

/** Whether the group has a member that is not a zombie. Zombies may remain for a while if init is slow to reap them. */
function isGroupAlive(group: number): boolean {
  if (!signalProcess(-group, 0)) return false;
  const pids = listPids();
  if (pids.length === 0) return true;
  return pids.some((pid) => {
    const facts = readProcess(pid);
    return facts !== undefined && facts.group === group && facts.state !== 'Z';
  });
}

/** False if there is no such process. */
export function signalProcess(target: number, signal: NodeJS.Signals | 0): boolean {
  try {
    process.kill(target, signal);
    return true;
  } catch {
    return false;
  }
}
