// Reads process information from /proc. Returns empty results on other systems, which have no portable equivalent.
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

export interface ProcessFacts {
  readonly pid: number;
  /** One letter; `Z` is a zombie. */
  readonly state: string;
  readonly group: number;
  /** The kernel's `PF_…` flags. */
  readonly flags: number;
  /** Clock ticks since boot. Together with the pid a unique id, because pids are reused. */
  readonly startedAt: string;
}

/** Undefined if the process does not exist or cannot be read. */
export function readProcess(pid: number): ProcessFacts | undefined {
  const stat = readText(`/proc/${pid}/stat`);
  if (stat === undefined) return undefined;
  // The name in parentheses may contain anything, so the fields are counted after it.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state = '', , group = ''] = fields;
  return {
    pid,
    state,
    group: Number(group),
    flags: Number(fields[6]),
    startedAt: fields[19] ?? '',
  };
}

/** All visible processes. */
export function listPids(): readonly number[] {
  try {
    return readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map(Number);
  } catch {
    return [];
  }
}

/**
 * Living processes that were started with `name=value` in their environment. Skips `known` ones. A process may start
 * another one and exit while the list is being read, so the list is read again until it contains nothing new.
 */
export function findByEnvironment(
  name: string,
  value: string,
  known: ReadonlySet<number> = new Set(),
): readonly number[] {
  const wanted = Buffer.from(`\0${name}=${value}\0`);
  const judged = new Set<number>([process.pid]);
  const found: number[] = [];
  const end = performance.now() + lookLimitMs;
  let isComplete = false;
  for (let turn = 0; !isComplete && (turn < leastTurns || performance.now() < end); turn += 1) {
    isComplete = true;
    for (const pid of listPids()) {
      if (judged.has(pid) || known.has(pid)) continue;
      const environment = readBytes(`/proc/${pid}/environ`) ?? Buffer.alloc(0);
      const kind = environment.length > 0 ? 'readable' : kindWithoutEnvironment(pid);
      if (kind !== 'starting') judged.add(pid);
      if (kind === 'starting' || kind === 'ended') isComplete = false;
      if (Buffer.concat([Buffer.of(0), environment, Buffer.of(0)]).includes(wanted))
        found.push(pid);
    }
  }
  return found;
}

/** Time limit in milliseconds, for processes that endlessly start a successor and exit. */
const lookLimitMs = 100;
/** Minimum number of passes: on a busy host the time may be up before many processes were read. */
const leastTurns = 100;

// PF_KTHREAD from the kernel's `sched.h`.
const kernelThreadFlag = 0x200000;

/** Why the environment of a process is empty. `bare`: it has none, or it is not readable for this user. */
function kindWithoutEnvironment(pid: number): 'ended' | 'starting' | 'bare' {
  const facts = readProcess(pid);
  if (facts === undefined || facts.state === 'Z') return 'ended';
  if ((facts.flags & kernelThreadFlag) !== 0) return 'bare';
  // During `exec`, a process has neither arguments nor an environment for a moment.
  return readBytes(`/proc/${pid}/cmdline`)?.length === 0 ? 'starting' : 'bare';
}

/** The command line for display, separated by single spaces. */
export function commandLineOf(pid: number): string {
  return (readText(`/proc/${pid}/cmdline`) ?? '').replaceAll('\0', ' ').trim();
}

/** The pid namespace of this process. Pids are only valid within their namespace. */
export function pidNamespace(): string {
  try {
    return /\d+/.exec(readlinkSync('/proc/self/ns/pid'))?.[0] ?? '0';
  } catch {
    return '0';
  }
}

function readText(path: string): string | undefined {
  return readBytes(path)?.toString('utf8');
}

function readBytes(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch {
    // The process has ended, or belongs to another user.
    return undefined;
  }
}
