// Starts and ends the supervisor of a lab, from a command. The command keeps the reaper's stdin open until the lab is up.
// If it ends earlier for any reason, even by `kill -9`, the reaper notices that and ends the lab.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { sandboxExists } from '../hosts/sandbox.ts';
import { type LabRecord, type StoredLab, supervisorFiles } from '../state/record.ts';
import type { LabStore } from '../state/store.ts';
import { LabError, lastLines } from '../system/error.ts';
import { identifyProcess, isAlive, type ProcessIdentity } from '../system/identity.ts';
import { signalProcess } from '../system/processes.ts';
import { waitUntil } from '../system/wait.ts';
import { askSupervisor } from './control.ts';
import {
  type LabSpec,
  type Order,
  type Outcome,
  release,
  type StartEvent,
  type StartOutcome,
} from './protocol.ts';

/** `end`: for the reaper, which removes the disks of machines. `kill`: for processes to be gone after SIGKILL. */
const timeoutsMs = { answer: 3_000, end: 60_000, kill: 10_000 } as const;

export type LaunchOptions<Spec> = Order<Spec> & {
  /** The command line of a program that calls `reap` when it gets `reap FOLDER`. */
  readonly program: readonly [string, ...string[]];
  readonly env?: NodeJS.ProcessEnv;
  /** A descriptor that stays open until the lab has ended. */
  readonly lock?: number | undefined;
  readonly onStage?: (stage: string) => void;
  /** Rejects to call the start off. */
  readonly interrupted?: Promise<never>;
};

/** Starts the lab in a folder that has been claimed. After a failure, it removes everything, unless the lab stays. */
export async function launchLab<R extends LabRecord, Spec extends LabSpec<R>, Ready>(
  store: LabStore<R>,
  folder: string,
  options: LaunchOptions<Spec>,
): Promise<Outcome<Ready>> {
  const { spec, owner, writable, onStage, interrupted } = options;
  let reaper: ChildProcess | undefined;
  let record: R | undefined;
  let log: number | undefined;
  let stays = false;
  try {
    reaper = spawnReaper(folder, options);
    record = { ...spec.record, supervisor: await identifyReaper(reaper) };
    // It is opened now, because the reaper removes it after a crash.
    log = openSync(supervisorFiles(folder).log, 'r');
    store.write(folder, record);
    reaper.stdin?.write(`${JSON.stringify({ spec: { ...spec, record }, owner, writable })}\n`);
    const started = followStart<Ready>(reaper, record.name, log, onStage);
    const outcome = await Promise.race([started, interrupted ?? started]);
    stays = outcome.stays;
    return outcome;
  } finally {
    reaper?.stdin?.end(stays ? `${release}\n` : '');
    if (record === undefined) removeLab(store, { record: spec.record, folder });
    else if (!stays) await awaitEnd(store, { record, folder });
    reaper?.stdout?.destroy();
    reaper?.unref();
    if (log !== undefined) closeSync(log);
  }
}

/** Ends a lab in any state, and removes all of it. */
export async function endLab<R extends LabRecord>(
  store: LabStore<R>,
  lab: StoredLab<R>,
): Promise<void> {
  const { supervisor } = lab.record;
  // The socket also works from another pid namespace, and the signal also while the supervisor does not listen.
  const request = { method: 'POST', path: '/end', timeoutMs: timeoutsMs.answer } as const;
  const answer = await askSupervisor(lab.folder, request);
  if ('silence' in answer && isAlive(supervisor)) signalProcess(supervisor.pid, 'SIGTERM');
  await awaitEnd(store, lab);
}

/** The reaper removes the lab by itself, unless it had only just started, or has to be killed. */
async function awaitEnd<R extends LabRecord>(store: LabStore<R>, lab: StoredLab<R>): Promise<void> {
  const { name, supervisor, sandbox } = lab.record;
  const soon = (isDone: () => boolean, timeoutMs: number) =>
    waitUntil(isDone, { timeoutMs, intervalMs: 5 });
  if (!(await soon(() => !isAlive(supervisor), timeoutsMs.end)))
    signalProcess(supervisor.pid, 'SIGKILL');
  if (!(await soon(() => !isAlive(supervisor), timeoutsMs.kill)))
    throw new LabError('supervisor-failed', `\`${name}\` (process ${supervisor.pid}) did not end`);
  await soon(() => !sandboxExists(sandbox), timeoutsMs.kill);
  removeLab(store, lab);
}

function removeLab<R extends LabRecord>(store: LabStore<R>, lab: StoredLab<R>): void {
  store.remove(lab.folder, ({ createdAt }) => createdAt === lab.record.createdAt);
}

function spawnReaper(folder: string, options: LaunchOptions<unknown>): ChildProcess {
  const [program, ...args] = options.program;
  const log = openSync(supervisorFiles(folder).log, 'a', 0o600);
  const reaper = spawn(program, [...args, 'reap', folder], {
    detached: true,
    stdio: ['pipe', 'pipe', log, options.lock ?? 'ignore'],
    env: options.env ?? process.env,
  });
  closeSync(log);
  reaper.stdin?.on('error', () => {});
  return reaper;
}

async function identifyReaper(reaper: ChildProcess): Promise<ProcessIdentity> {
  const identity = reaper.pid === undefined ? undefined : identifyProcess(reaper.pid);
  if (identity !== undefined) return identity;
  throw new LabError('supervisor-failed', `The supervisor did not start: ${await endOf(reaper)}`);
}

/** `log`: a descriptor of the supervisor's log. */
async function followStart<Ready>(
  reaper: ChildProcess,
  name: string,
  log: number,
  onStage: LaunchOptions<unknown>['onStage'],
): Promise<StartOutcome<Ready>> {
  if (reaper.stdout === null) throw new Error('the supervisor has no stdout');
  const ended = endOf(reaper);
  for await (const line of createInterface({ input: reaper.stdout })) {
    const event = JSON.parse(line) as StartEvent<Ready>;
    if (!('stage' in event)) return event;
    onStage?.(event.stage);
  }
  throw new LabError(
    'supervisor-failed',
    `The supervisor ended before \`${name}\` was up (${await ended})`,
    lastLines(readFileSync(log, 'utf8')),
  );
}

/** Resolves to how the process has ended. */
function endOf(child: ChildProcess): Promise<string> {
  return once(child, 'exit').then(
    ([code, signal]) => signal ?? `exit code ${code}`,
    (error: Error) => error.message,
  );
}
