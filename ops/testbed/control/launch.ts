// Starts a supervisor and keeps its stdin open until the cluster is up. If this command ends earlier for any reason,
// even by `kill -9`, the supervisor notices the closed stdin and ends the cluster.

import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { findInotifyShortage } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import { identifyProcess, isAlive, type ProcessIdentity } from '../../cli/process-identity.ts';
import { waitUntil } from '../../cli/wait.ts';
import { mainProgram } from '../../location.ts';
import { kindOf } from '../hosts/kinds.ts';
import { clusterFiles } from '../state/layout.ts';
import { moveAway } from '../state/move-away.ts';
import { readRecord, sandboxExists, writeRecord } from '../state/record.ts';
import type { ClusterSpec } from '../state/spec.ts';
import type { Ready, SupervisorEvent } from '../supervisor/control-contract.ts';
import { openOwner } from '../supervisor/owner.ts';

/** Time for a supervisor to clean up. */
const endTimeoutMs = 10_000;

/** Resolves when the cluster is up. On failure, removes everything before it rejects. */
export async function launchSupervisor(
  folder: string,
  spec: ClusterSpec,
  interrupted: Promise<never>,
): Promise<Ready> {
  let child: ChildProcess | undefined;
  let supervisor: ProcessIdentity | undefined;
  try {
    const shortage = spec.base && (await findInotifyShortage(spec.record.hosts.length + 1));
    if (shortage) process.stderr.write(`engram-ops: ${shortage}\n`);
    child = spawnSupervisor(folder, spec);
    supervisor = child.pid === undefined ? undefined : identifyProcess(child.pid);
    if (supervisor === undefined)
      throw new Failure('could-not', `The supervisor did not start: ${await deathOf(child)}`);
    const record = { ...spec.record, supervisor };
    writeRecord(folder, record);
    child.stdin?.write(`${JSON.stringify({ ...spec, record })}\n`);
    const outcome = await Promise.race([firstEvent(child, folder), interrupted]);
    if (outcome.event === 'failed') throw new Failure(outcome.kind, outcome.message, outcome);
    writeRecord(folder, { ...outcome.record, phase: 'running' });
    child.stdin?.end('release\n');
    detach(child);
    return outcome;
  } catch (error) {
    await destroyCluster(folder, { child, supervisor, createdAt: spec.record.createdAt });
    throw error;
  }
}

/** A cluster that is being removed. */
export type DestroyOptions = {
  /** Its supervisor, if it is a child of this process. */
  readonly child: ChildProcess | undefined;
  readonly supervisor: ProcessIdentity | undefined;
  /** Creation time in the record, to distinguish the cluster from a later one with the same name. */
  readonly createdAt: number;
};

/**
 * Ends a supervisor that may no longer respond, and removes the state folder. As soon as the supervisor is gone,
 * another command may remove the folder and a third one reuse the name; a new cluster's folder is left alone.
 */
export async function destroyCluster(
  folder: string,
  { child, supervisor, createdAt }: DestroyOptions,
): Promise<void> {
  child?.stdin?.destroy();
  if (
    supervisor !== undefined &&
    !(await hasEnded(supervisor, child === undefined ? 0 : endTimeoutMs))
  ) {
    process.kill(supervisor.pid, 'SIGKILL');
    await hasEnded(supervisor, endTimeoutMs);
  }
  const record = readRecord(folder);
  if (record !== undefined && record.createdAt !== createdAt) return;
  if (record !== undefined) {
    await waitUntil(() => !sandboxExists(record), { timeoutMs: endTimeoutMs, intervalMs: 5 });
    kindOf(record).removeRemains(record, folder);
  }
  const isMeant = (found: typeof record): boolean => found?.createdAt === record?.createdAt;
  const trash = moveAway(dirname(folder), basename(folder), isMeant);
  if (trash !== undefined) rmSync(trash, { recursive: true, force: true, maxRetries: 5 });
}

/** True once the process has ended; false if it has not within `timeoutMs`. */
export function hasEnded(supervisor: ProcessIdentity, timeoutMs: number): Promise<boolean> {
  return waitUntil(() => !isAlive(supervisor), { timeoutMs, intervalMs: 5 });
}

function spawnSupervisor(folder: string, spec: ClusterSpec): ChildProcess {
  const { owner } = spec;
  const owned = owner === undefined ? [] : [openOwner(owner)];
  const files = clusterFiles(folder);
  writeFileSync(files.hosts, '');
  const prefix = kindOf(spec.record).supervisorPrefix(spec, folder);
  const log = openSync(files.supervisorLog, 'a', 0o600);
  const mark = `ENGRAM_OPS_SUPERVISOR=${dirname(folder)}`;
  const supervisor = ['env', mark, process.execPath, mainProgram, 'supervise', folder];
  const [program = '', ...rest] = [...prefix, ...supervisor];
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
      hint: 'try `--hosts loopback`',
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

function detach(child: ChildProcess): void {
  child.stdout?.destroy();
  child.unref();
}
