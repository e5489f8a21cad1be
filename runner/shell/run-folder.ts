// The temporary folder of one run, and the cleanup after runners that were killed.
import {
  existsSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { randomWord } from '../system/random-word.ts';
import { endProcesses, graceDefaultMs, signalProcess } from './process-group.ts';
import { findByEnvironment, pidNamespace, readProcess } from './process-table.ts';

export interface RunFolder {
  /** Changes when a step has made the first one unusable. */
  path: string;
  /** Value of `RB_SESSION` in all processes of the run. */
  readonly runId: string;
}

// Identifies the owner: pid namespace, pid, start time of the process, random part.
const namePattern = /^runbook-(\d+)-(\d+)-(\d*)-([\w-]{16})$/;

/** Creates a folder that only this user can read, in the first place of `parents` that works. */
export function createRunFolder(parents: readonly string[] = temporaryPlaces()): RunFolder {
  const runId = randomWord();
  return { path: makeIn(parents, runId), runId };
}

/** The folder, made again if a step has removed it; in another place if it cannot be written any more. */
export function keepRunFolder(folder: RunFolder): string {
  try {
    makeUsable(folder.path);
  } catch {
    folder.path = makeIn(temporaryPlaces(), folder.runId);
  }
  return folder.path;
}

function temporaryPlaces(): readonly string[] {
  return [...new Set([tmpdir(), '/tmp', '/var/tmp', '/dev/shm'])];
}

function makeIn(parents: readonly string[], runId: string): string {
  const reasons: string[] = [];
  for (const parent of parents) {
    const path = join(parent, `${ownPrefix()}${runId}`);
    try {
      makeUsable(path);
      return path;
    } catch (error) {
      rmSync(path, { recursive: true, force: true });
      reasons.push(`${parent} (${(error as NodeJS.ErrnoException).code ?? 'unknown'})`);
    }
  }
  throw new NoTemporaryFolder(reasons);
}

/** A shell's script and pipes need some kilobytes. On a full disk a folder can still be created. */
const neededBytes = 32 * 1024;

function makeUsable(path: string): void {
  mkdirSync(path, { mode: 0o700, recursive: true });
  const probe = join(path, 'probe');
  writeFileSync(probe, Buffer.alloc(neededBytes));
  unlinkSync(probe);
}

/** The host's trouble, not a bug. */
export class NoTemporaryFolder extends Error {
  constructor(reasons: readonly string[]) {
    super(`Cannot write to any temporary folder: ${reasons.join(', ')}`);
    this.name = 'NoTemporaryFolder';
  }
}

/** Prefix of the run's folder on its target. */
export function agentFolder(runId: string): string {
  return `runbook-${runId}-`;
}

/** The unfinished runs of this process. */
export function ownRuns(parents: readonly string[] = temporaryPlaces()): readonly RunFolder[] {
  const prefix = ownPrefix();
  return parents.flatMap((parent) =>
    namesIn(parent)
      .filter((name) => name.startsWith(prefix) && !isKept(join(parent, name)))
      .map((name) => ({ path: join(parent, name), runId: name.slice(prefix.length) })),
  );
}

/** Empty if the folder is gone or cannot be read. */
function namesIn(parent: string): readonly string[] {
  try {
    return readdirSync(parent);
  } catch {
    return [];
  }
}

function ownPrefix(): string {
  const startedAt = readProcess(process.pid)?.startedAt ?? '';
  return `runbook-${pidNamespace()}-${process.pid}-${startedAt}-`;
}

/** With `--keep`, the script in a run's folder that ends its processes and removes the folder. No runner does that then. */
export const endScript = 'end';

export function isKept(path: string): boolean {
  return existsSync(join(path, endScript));
}

export function removeRunFolder(folder: RunFolder): void {
  if (!isKept(folder.path)) rmSync(folder.path, { recursive: true, force: true });
}

/**
 * Ends the processes that killed runners have left behind, and removes their folders. Skips folders of living runners,
 * of other users, and of other pid namespaces, where it is unknown whether the runner lives. Resolves to the number of
 * removed folders.
 */
export async function removeStaleRuns(
  parents: readonly string[] = temporaryPlaces(),
): Promise<number> {
  let removed = 0;
  for (const parent of parents) removed += await removeStaleIn(parent);
  return removed;
}

async function removeStaleIn(parent: string): Promise<number> {
  const stale = namesIn(parent).filter(
    (name) => isStale(parent, name) && !isKept(join(parent, name)),
  );
  for (const name of stale) {
    const runId = namePattern.exec(name)?.[4] ?? '';
    const pids = findByEnvironment('RB_SESSION', runId);
    if (pids.length > 0) await endProcesses(pids, graceDefaultMs);
    // A slow agent may just have been killed before it could remove its own folder.
    const agents = namesIn(parent).filter((other) => other.startsWith(agentFolder(runId)));
    for (const left of [name, ...agents])
      rmSync(join(parent, left), { recursive: true, force: true });
  }
  return stale.length;
}

function isStale(parent: string, name: string): boolean {
  const [, namespace, pid, startedAt] = namePattern.exec(name) ?? [];
  if (pid === undefined || namespace !== pidNamespace()) return false;
  try {
    if (statSync(join(parent, name)).uid !== process.getuid?.()) return false;
  } catch {
    return false;
  }
  const owner = readProcess(Number(pid));
  if (owner !== undefined) return owner.startedAt !== startedAt || owner.state === 'Z';
  return !signalProcess(Number(pid), 0);
}
