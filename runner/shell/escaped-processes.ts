// Finds processes that left their shell's process group (`setsid`, daemons) by a mark in their environment.
import { pollUntil } from './poll.ts';
import { endProcesses, graceDefaultMs } from './process-group.ts';
import { commandLineOf, findByEnvironment, listPids } from './process-table.ts';

/** The processes that existed before the run, so they cannot belong to it. */
export interface Bystanders {
  readonly pids: ReadonlySet<number>;
  /** Time on the monotonic clock in milliseconds. */
  readonly seenAt: number;
}

/** The list is valid for this long: pids are not reused faster, even with the smallest pid range. */
const freshMs = 2000;

/** Milliseconds for a shell's watchdog to exit by itself on a busy host. */
const wayOutMs = 250;

export function noteBystanders(): Bystanders {
  return { pids: new Set(listPids()), seenAt: performance.now() };
}

export interface EscapeOptions {
  /** Milliseconds between TERM and KILL. Default 2,000. */
  readonly graceMs?: number;
  /** Processes to skip. Saves a short run from reading the environment of every process. */
  readonly bystanders?: Bystanders;
}

/** Ends all processes with the run's id and describes them. Linux only; finds nothing elsewhere. */
export async function endEscapedProcesses(
  runId: string,
  { graceMs = graceDefaultMs, bystanders }: EscapeOptions = {},
): Promise<readonly string[]> {
  const isFresh = bystanders !== undefined && performance.now() - bystanders.seenAt < freshMs;
  const find = (): readonly number[] =>
    findByEnvironment('RB_SESSION', runId, isFresh ? bystanders.pids : undefined);
  let pids = find();
  const isOver = (): boolean => {
    if (pids.length > 0) pids = find();
    return pids.length === 0;
  };
  if (pids.length === 0 || (await pollUntil(isOver, wayOutMs))) return [];
  const names = pids.map((pid) => `\`${commandLineOf(pid)}\` (pid ${pid})`);
  const isGone = await endProcesses(pids, graceMs);
  const what = isGone
    ? 'Stopped processes that outlived the run'
    : 'Cannot stop processes that outlived the run';
  return [`${what}: ${names.join(', ')}`];
}
