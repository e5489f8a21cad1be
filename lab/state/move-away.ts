// Takes a lab's folder away without a race: another lab could take the name between a check and the rename. So a command
// first renames a marker inside the folder, which only one command can do, and checks the record then.
import { readdirSync, renameSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { identifyProcess } from '../system/identity.ts';

const kept = 'kept';

/** Creates the marker in a new folder, before the folder gets its final name. */
export function markKept(folder: string): void {
  writeFileSync(join(folder, kept), '');
}

/**
 * Moves the folder of a lab to a temporary name in its home, and returns the new path. Returns undefined if another
 * command is doing the same, or if `isMeant` is false; the folder then stays in place.
 */
export function moveAway(folder: string, isMeant: () => boolean): string | undefined {
  const mark = leaving(process.pid);
  if (mark === undefined) throw new Error('this process cannot see itself');
  const own = join(folder, mark);
  if (!takeMark(folder, own)) return undefined;
  if (!isMeant()) {
    renameSync(own, join(folder, kept));
    return undefined;
  }
  const trash = join(dirname(folder), `.trash-${process.pid}-${basename(folder)}`);
  renameSync(folder, trash);
  return trash;
}

function takeMark(folder: string, own: string): boolean {
  try {
    // Earlier releases of `runbook-lab` have set no marker.
    if (!readdirSync(folder).some((name) => name === kept || name.startsWith('leaving-')))
      markKept(folder);
    const mark = readdirSync(folder).find((name) => name === kept || isOrphaned(name));
    if (mark === undefined) return false;
    renameSync(join(folder, mark), own);
    return true;
  } catch {
    return false; // another command was faster
  }
}

/** Name of the marker while a process holds it; undefined if there is no process with this pid. */
function leaving(pid: number): string | undefined {
  const started = identifyProcess(pid)?.started;
  return started === undefined ? undefined : `leaving-${pid}-${started.replaceAll(/\W/g, '-')}`;
}

/** Whether the marker belongs to a command that ended before it was done. */
function isOrphaned(name: string): boolean {
  const pid = /^leaving-(\d+)-/.exec(name)?.[1];
  return pid !== undefined && name !== leaving(Number(pid));
}
