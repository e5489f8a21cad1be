// Lets one process at a time read, change and write a file. Not a library: those install their own signal handlers.
import { mkdirSync, rmSync, statSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { HostTrouble } from '../errors.ts';

/** The work under a lock takes well under a second, so an older lock belongs to a process that was killed. */
const abandonedMs = 20_000;
const waitMs = 60_000;
const pollMs = 20;

/** The folder of `path` must exist. */
export async function withFileLock<Result>(path: string, work: () => Result): Promise<Result> {
  const lock = `${path}.lock`;
  const deadline = performance.now() + waitMs;
  while (!tryLock(lock)) {
    if (performance.now() > deadline)
      throw new HostTrouble(`Cannot write \`${path}\``, new Error(`\`${lock}\` stays locked`));
    await setTimeout(pollMs);
  }
  try {
    return work();
  } finally {
    rmSync(lock, { recursive: true, force: true });
  }
}

function tryLock(lock: string): boolean {
  try {
    mkdirSync(lock);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    const since = statSync(lock, { throwIfNoEntry: false })?.mtimeMs ?? Number.POSITIVE_INFINITY;
    if (Date.now() - since > abandonedMs) rmSync(lock, { recursive: true, force: true });
    return false;
  }
}
