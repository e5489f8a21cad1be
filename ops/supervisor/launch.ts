// Starts a supervisor and keeps its stdin open until the cluster is up. If this command ends earlier for any reason,
// even by `kill -9`, the supervisor notices the closed stdin and ends the cluster.

import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { Failure } from '../failure.ts';
import { usersWithOperator } from '../isolation/names.ts';
import { placeExists } from '../isolation/place.ts';
import { clusterFiles, programs } from '../layout.ts';
import { removeGroups, removeOldGroups } from '../machines/control-groups.ts';
import { moveAway } from '../state/move-away.ts';
import { identifyProcess, isAlive, type ProcessIdentity } from '../state/process.ts';
import { readRecord, writeRecord } from '../state/record.ts';
import { endLeftNodes } from '../state/sweep.ts';
import { waitUntil } from '../wait.ts';
import type { Order, Ready, SupervisorEvent } from './order.ts';
import { openOwner } from './owner.ts';

/** Milliseconds for a supervisor to clean up. */
const endDeadline = 10_000;

/** Resolves when the cluster is up. On failure, removes everything before it rejects. */
export async function launchSupervisor(
  folder: string,
  order: Order,
  interrupted: Promise<never>,
): Promise<Ready> {
  let child: ChildProcess | undefined;
  let keeper: ProcessIdentity | undefined;
  try {
    child = spawnSupervisor(folder, order);
    keeper = child.pid === undefined ? undefined : identifyProcess(child.pid);
    if (keeper === undefined)
      throw new Failure('could-not', `The supervisor did not start: ${await deathOf(child)}`);
    const record = { ...order.record, keeper };
    writeRecord(folder, record);
    child.stdin?.write(`${JSON.stringify({ ...order, record })}\n`);
    const outcome = await Promise.race([firstEvent(child, folder), interrupted]);
    if (outcome.event === 'failed') throw new Failure(outcome.kind, outcome.message, outcome);
    writeRecord(folder, { ...outcome.record, phase: 'running' });
    child.stdin?.end('release\n');
    letGo(child);
    return outcome;
  } catch (error) {
    await takeAway(folder, { child, keeper, createdAt: order.record.createdAt });
    throw error;
  }
}

/** A cluster that is being removed. */
export type Leaving = {
  /** Its supervisor, if it is a child of this process. */
  readonly child: ChildProcess | undefined;
  readonly keeper: ProcessIdentity | undefined;
  /** Creation time in the record, to distinguish the cluster from a later one with the same name. */
  readonly createdAt: number;
};

/**
 * Ends a supervisor that may no longer respond, and removes the state folder. As soon as the supervisor is gone,
 * another command may remove the folder and a third one reuse the name; a new cluster's folder is left alone.
 */
export async function takeAway(
  folder: string,
  { child, keeper, createdAt }: Leaving,
): Promise<void> {
  child?.stdin?.destroy();
  if (keeper !== undefined && !(await hasEnded(keeper, child === undefined ? 0 : endDeadline))) {
    process.kill(keeper.pid, 'SIGKILL');
    await hasEnded(keeper, endDeadline);
  }
  const record = readRecord(folder);
  if (record !== undefined && record.createdAt !== createdAt) return;
  if (record?.isolation === 'loopback') endLeftNodes(folder, record);
  if (record !== undefined)
    await waitUntil(() => !placeExists(record), { deadline: endDeadline, every: 5 });
  if (record?.isolation === 'machine') removeGroups(record);
  removeOldGroups();
  const isMeant = (found: typeof record): boolean => found?.createdAt === record?.createdAt;
  const rubbish = moveAway(dirname(folder), basename(folder), isMeant);
  if (rubbish !== undefined) rmSync(rubbish, { recursive: true, force: true, maxRetries: 5 });
}

/** True once the process has ended; false if it has not within `deadline` milliseconds. */
export function hasEnded(keeper: ProcessIdentity, deadline: number): Promise<boolean> {
  return waitUntil(() => !isAlive(keeper), { deadline, every: 5 });
}

function spawnSupervisor(folder: string, order: Order): ChildProcess {
  const { owner } = order;
  const { isolation } = order.record;
  // The operator's sudo may restart Prometheus, which writes there.
  const samples = order.monitoring?.samples;
  if (samples !== undefined) mkdirSync(samples, { recursive: true });
  const owned = owner === undefined ? [] : [openOwner(owner)];
  const files = clusterFiles(folder);
  writeFileSync(files.hosts, '');
  if (isolation === 'namespace') writeFileSync(files.passwd, usersWithOperator());
  const log = openSync(files.supervisorLog, 'a', 0o600);
  const mark = `ENGRAM_OPS_SUPERVISOR=${dirname(folder)}`;
  const supervisor = ['env', mark, process.execPath, programs.main, 'supervise', folder];
  const flags = ['--net', '--mount', '--pid', '--fork', '--kill-child', 'sh'];
  const words = {
    machine: ['unshare', ...flags, programs.machinesPlace, folder, ...supervisor],
    namespace: [
      'sh',
      programs.users,
      ...flags,
      programs.place,
      folder,
      samples ?? '',
      ...supervisor,
    ],
    loopback: supervisor,
  }[isolation];
  const [program = '', ...rest] = words;
  const child = spawn(program, rest, {
    detached: true,
    stdio: ['pipe', 'pipe', log, 'ignore', ...owned],
    // The runner ends all processes with this variable after a runbook, and these machines are to serve the next one.
    env: owner === undefined ? process.env : { ...process.env, RB_SESSION: undefined },
  });
  for (const descriptor of [log, ...owned]) closeSync(descriptor);
  child.stdin?.on('error', () => {});
  child.on('error', () => {});
  return child;
}

function firstEvent(child: ChildProcess, folder: string): Promise<SupervisorEvent> {
  const { promise, resolve } = Promise.withResolvers<SupervisorEvent>();
  if (child.stdout === null) throw new Error('the supervisor has no stdout');
  const lines = createInterface({ input: child.stdout });
  lines.on('line', (line) => resolve(JSON.parse(line) as SupervisorEvent));
  child.once('close', (code, signal) =>
    resolve({
      event: 'failed',
      kind: 'could-not',
      message: `The supervisor ended before the cluster was up (${signal ?? `exit code ${code}`})`,
      details: lastLines(clusterFiles(folder).supervisorLog),
      hint: 'try `--isolation loopback`',
    }),
  );
  return promise;
}

function lastLines(path: string): readonly string[] {
  try {
    return readFileSync(path, 'utf8').trimEnd().split('\n').slice(-12);
  } catch {
    return [];
  }
}

function deathOf(child: ChildProcess): Promise<string> {
  const { promise, resolve } = Promise.withResolvers<string>();
  child.once('error', (error) => resolve(error.message));
  child.once('exit', (code) => resolve(`exit code ${code}`));
  return promise;
}

function letGo(child: ChildProcess): void {
  child.stdout?.destroy();
  child.unref();
}
