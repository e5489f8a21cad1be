// Looks at processes, and translates pids between pid namespaces.
import { readdirSync, readFileSync } from 'node:fs';

/**
 * Finds the descendant of `root` whose pid is `inner` in its own or its parent pid namespace, and returns its pid in
 * this process's namespace. Undefined if there is none, or if the system does not report it.
 */
export function visiblePid(
  root: number,
  inner: number,
  levels: 'own' | 'parent',
): number | undefined {
  const open = [root];
  for (let pid = open.shift(); pid !== undefined; pid = open.shift()) {
    const seen = pidsOf(pid);
    if (seen.length > 1 && seen.at(levels === 'own' ? -1 : -2) === inner) return pid;
    open.push(...childrenOf(pid));
  }
  return undefined;
}

/** All pids of a process, from this process's namespace inwards. */
function pidsOf(pid: number): readonly number[] {
  const line = /^NSpid:(.*)$/m.exec(read(`/proc/${pid}/status`))?.[1] ?? '';
  return line.trim().split(/\s+/).map(Number);
}

/** The direct children of a process. */
export function childrenOf(pid: number): readonly number[] {
  return read(`/proc/${pid}/task/${pid}/children`).trim().split(' ').filter(Boolean).map(Number);
}

/** Undefined if the process has ended. See proc_pid_stat(5). */
export function statusOf(
  pid: number,
): { readonly state: string; readonly startTime: string } | undefined {
  const { 0: state = '', 19: startTime } = read(`/proc/${pid}/stat`)
    .replace(/^.*\) /s, '')
    .split(' ');
  return startTime === undefined || state === 'Z' || state === 'X'
    ? undefined
    : { state, startTime };
}

/** Whether the caller is an ordinary user, and root runs a command line like this one outside any container. */
export function isRunByRoot(line: RegExp): boolean {
  if (process.platform !== 'linux' || process.getuid?.() === 0) return false;
  return readdirSync('/proc')
    .map(Number)
    .some(
      (pid) =>
        line.test(read(`/proc/${pid}/cmdline`).replaceAll('\0', ' ').trim()) &&
        /^Uid:\s0\s/m.test(read(`/proc/${pid}/status`)) &&
        pidsOf(pid).length === 1,
    );
}

export function signalProcess(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // It has ended already.
  }
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
