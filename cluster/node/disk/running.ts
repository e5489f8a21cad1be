/**
 * Records in the data directory which process uses it, so that commands that need the folder for themselves can check. A
 * record left by a crash is no obstacle: it identifies the process by its pid and start time.
 */
import { type Disk, replaceFile } from '../../io/disk.ts';

type Mark = {
  readonly pid: number;
  /** Boot of the host and start time of the process; empty where the system does not provide them. */
  readonly started: string;
};

/** Creates the folder if it is missing, and records this process in it. */
export async function takeFolder(disk: Disk, dataRoot: string, pid: number): Promise<void> {
  await disk.makeDirectory(dataRoot);
  const mark: Mark = { pid, started: (await startOf(disk, pid)) ?? '' };
  await replaceFile(disk, markPath(dataRoot), Buffer.from(`${JSON.stringify(mark)}\n`));
}

export async function leaveFolder(disk: Disk, dataRoot: string): Promise<void> {
  await disk.remove(markPath(dataRoot));
}

/** The pid of the process that uses the folder; null if there is none. */
export async function runningPid(disk: Disk, dataRoot: string): Promise<number | null> {
  const mark = await readMark(disk, dataRoot);
  if (mark === null) return null;
  const started = await startOf(disk, mark.pid);
  if (started !== null && mark.started !== '')
    return ticksOf(started) === ticksOf(mark.started) ? mark.pid : null;
  // One of the two has no /proc or may not see the other in it, or there is no process with this pid.
  return isAlive(mark.pid) ? mark.pid : null;
}

/**
 * The boot id is recorded for older releases, and not compared: in a system container, a service with a `/proc` of its
 * own reads another one than a login does.
 */
function ticksOf(started: string): string | undefined {
  return started.split(' ').at(-1);
}

async function readMark(disk: Disk, dataRoot: string): Promise<Mark | null> {
  const path = markPath(dataRoot);
  if ((await disk.size(path)) === null) return null;
  try {
    const value: unknown = JSON.parse(Buffer.from(await disk.read(path)).toString());
    const { pid, started } = (value ?? {}) as Record<string, unknown>;
    return typeof pid === 'number' && typeof started === 'string' ? { pid, started } : null;
  } catch {
    return null;
  }
}

async function startOf(disk: Disk, pid: number): Promise<string | null> {
  try {
    const stat = Buffer.from(await disk.read(`/proc/${pid}/stat`)).toString();
    const boot = Buffer.from(await disk.read('/proc/sys/kernel/random/boot_id'))
      .toString()
      .trim();
    // Field 22, counted after the name in parentheses, which may contain anything.
    const ticks = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19];
    return ticks === undefined ? null : `${boot} ${ticks}`;
  } catch {
    return null;
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (thrown) {
    return (thrown as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function markPath(dataRoot: string): string {
  return `${dataRoot}/running.json`;
}
