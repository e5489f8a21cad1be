// Runs a command inside a cluster's sandbox with the caller's streams, and returns its exit code.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { isatty } from 'node:tty';
import { childrenOf } from '../../../lab/index.ts';
import { mainProgram } from '../../location.ts';
import { installationOf } from '../hosts/installations.ts';
import { isInside, type SelectedCluster } from '../state/record.ts';
import { operatorPrefix, sandboxPrefix } from './prefixes.ts';

export type RunOptions = {
  /**
   * Forwards signals to the command instead of letting it share the terminal's foreground group: for engram-ops
   * commands, which finish their work after a signal. Editors and shells need the foreground.
   */
  readonly apart?: boolean;
  /** Runs the command as the operator, instead of just where the nodes' addresses are valid. */
  readonly asOperator?: boolean;
};

const forwarded = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Returns the exit code of the command; 128 + n if signal n ended it. */
export async function runInSandbox(
  chosen: SelectedCluster,
  args: readonly string[],
  options: RunOptions = {},
): Promise<number> {
  const { record, folder } = chosen;
  const entered = !isInside(record);
  // `env` execs the command, and exits with 127 if it does not exist, like a shell.
  const prefixOf = options.asOperator ? operatorPrefix : sandboxPrefix;
  const prefix = !entered ? ['env'] : prefixOf(record, folder, process.cwd());
  const [program = '', ...rest] = [...prefix, ...args];
  const child = spawn(program, rest, {
    stdio: 'inherit',
    detached: options.apart ?? false,
    env: { ...process.env, ...installationOf(record).environment(record, folder) },
  });
  // `process.stdin` would make a pipe non-blocking for the command too, whose reads would then fail.
  const byTerminal = isatty(0) && !options.apart;
  const forward = (signal: NodeJS.Signals) => {
    // On a terminal, Ctrl-C reaches the whole foreground group, so this process only has to outlive the command.
    if (signal !== 'SIGINT' || !byTerminal) forwardSignal(child.pid, entered, signal);
  };
  for (const signal of forwarded) process.on(signal, forward);
  try {
    const [code, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals | null];
    return code ?? 128 + (signal === null ? 0 : constants.signals[signal]);
  } finally {
    for (const signal of forwarded) process.off(signal, forward);
  }
}

/** If this process runs outside the cluster's sandbox, runs the same command line inside and returns its exit code. */
export async function reexecInSandbox(chosen: SelectedCluster): Promise<number | undefined> {
  if (isInside(chosen.record)) return undefined;
  return runInSandbox(chosen, [process.execPath, mainProgram, ...process.argv.slice(2)], {
    apart: true,
  });
}

/** nsenter does not forward signals, so they are sent to its child. */
function forwardSignal(pid: number | undefined, entered: boolean, signal: NodeJS.Signals): void {
  if (pid === undefined) return;
  for (const target of entered ? nsenterChildren(pid) : [pid]) {
    try {
      process.kill(target, signal);
    } catch {
      // The process has ended already.
    }
  }
}

function nsenterChildren(pid: number): readonly number[] {
  const children = childrenOf(pid);
  return children.length === 0 ? [pid] : children;
}
