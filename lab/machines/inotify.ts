// The systemd of every machine takes inotify instances, of which Linux gives root 128 for the whole host.
import { existsSync, readFileSync } from 'node:fs';
import { attempt } from '../system/run.ts';

const perMachine = 6;
const ample = 1_024;
const limitFile = '/proc/sys/fs/inotify/max_user_instances';

function readLimit(): number {
  return existsSync(limitFile) ? Number(readFileSync(limitFile, 'utf8')) : Number.POSITIVE_INFINITY;
}

function adviseLimit(limit: number): string {
  return `run fewer machines at a time, or on the real host \`sudo sysctl fs.inotify.max_user_instances=${Math.max(ample, limit * 2)}\``;
}

/** A warning, if this many more machines may not fit. It is an estimate: a container sees only its own processes. */
export async function findInotifyShortage(machines: number): Promise<string | undefined> {
  const limit = readLimit();
  if (limit >= ample) return undefined;
  const list = 'find /proc/[0-9]*/fd -user 0 -lname anon_inode:inotify -printf x';
  const free = Math.max(0, limit - (await attempt(['sh', '-c', list])).stdout.length);
  const needed = machines * perMachine;
  if (needed <= free) return undefined;
  return `${machines} machines need about ${needed} inotify instances, and root has ${free} of ${limit} left: ${adviseLimit(limit)}`;
}

/** For a machine that did not boot: a systemd that gets no instance ends without a word. */
export function suspectInotify(): readonly string[] {
  const limit = readLimit();
  return limit < ample
    ? [`root may have used up its ${limit} inotify instances: ${adviseLimit(limit)}`]
    : [];
}
