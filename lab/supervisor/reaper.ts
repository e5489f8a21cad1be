// The reaper is the one process of a lab outside its sandbox. It starts the supervisor, and ends it when the lab's command
// or owner is gone. However the supervisor ends, the reaper removes the lab's folder and control groups.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { kindOf } from '../hosts/kinds.ts';
import { type LabRecord, supervisorFiles } from '../state/record.ts';
import type { LabStore } from '../state/store.ts';
import { isAlive } from '../system/identity.ts';
import { childrenOf, signalProcess } from '../system/processes.ts';
import { type LabSpec, type Order, release } from './protocol.ts';
import { note } from './supervisor.ts';

/** Time that the supervisor has to exit before it is killed. */
const graceMs = 3_000;
const lookAtOwnerEveryMs = 500;

/** Runs until the lab has ended, and returns an exit code. `command`: starts a program that calls `supervise`. */
export async function reap<R extends LabRecord>(
  store: LabStore<R>,
  folder: string,
  command: readonly string[],
): Promise<number> {
  const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  const { value: first } = await lines.next();
  try {
    if (first === undefined) return 3;
    const released = lines.next().then(({ value }) => value === release);
    return await runSupervisor(folder, command, JSON.parse(first), released);
  } finally {
    store.remove(folder, ({ supervisor }) => supervisor.pid === process.pid);
  }
}

async function runSupervisor(
  folder: string,
  command: readonly string[],
  { spec, owner, writable }: Order<LabSpec<LabRecord>>,
  released: Promise<boolean>,
): Promise<number> {
  const kind = kindOf(spec.record);
  writeFileSync(supervisorFiles(folder).hosts, '127.0.0.1 localhost\n');
  const [program = '', ...args] = [...kind.prepareSandbox(folder, writable), ...command];
  const child = spawn(program, args, { detached: true, stdio: ['pipe', 'inherit', 'inherit'] });
  // The supervisor exits when its stdin ends, and so also when this process is killed.
  child.stdin.on('error', () => {}).write(`${JSON.stringify(spec)}\n`);
  const end = (reason: string): void => {
    if (child.stdin.writableEnded) return;
    note(`ending: ${reason}`);
    child.stdin.end();
    setTimeout(() => kill(child, kind.isIsolated), graceMs);
  };
  void released.then((isReleased) => isReleased || end('the starting command is gone'));
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const)
    process.on(signal, () => end(signal));
  if (owner) setInterval(() => isAlive(owner) || end('its owner is gone'), lookAtOwnerEveryMs);
  const [code] = (await once(child, 'exit')) as [number | null];
  // Without a sandbox, what the supervisor has started is left in its process group.
  if (!kind.isIsolated && child.pid !== undefined) signalProcess(-child.pid, 'SIGKILL');
  return code ?? 3;
}

function kill(child: ChildProcess, isIsolated: boolean): void {
  // unshare outlives the sandbox's first process, and that one outlives all others.
  const [first] = isIsolated ? childrenOf(child.pid ?? 0) : [];
  if (first === undefined) child.kill('SIGKILL');
  else signalProcess(first, 'SIGKILL');
}
