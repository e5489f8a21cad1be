// Starts the bash of a session, on this host or behind the prefix of a target. Every run does, so it does without
// execa, which takes as long to load as twenty steps take to run.
import { ChildProcess, spawn } from 'node:child_process';
import { PassThrough } from 'node:stream';

interface BashOptions {
  readonly prefix: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Default: the runner's working directory. */
  readonly cwd: string | undefined;
  /** A number is an open file descriptor. */
  readonly stdio: readonly ('pipe' | 'ignore' | number)[];
}

interface StartedBash {
  readonly child: ChildProcess;
  /** Settles with the reason if the process could not be started, and never otherwise. */
  readonly startFailure: Promise<string>;
}

export function startBash({ prefix, env, cwd, stdio }: BashOptions): StartedBash {
  const [command = 'bash', ...args] = [...prefix, 'bash', '--norc', '--noprofile', '-s'];
  try {
    // Own session and process group: no terminal for password prompts, and one group to signal.
    const child = spawn(command, args, { env, cwd, stdio: [...stdio], detached: true });
    const startFailure = new Promise<string>((resolve) => {
      child.on('error', ({ message }) => child.pid === undefined && resolve(message));
    });
    if (child.pid === undefined) return { child: createUnstarted(stdio), startFailure };
    // The end of the process is reported in place of the errors of its streams.
    for (const stream of child.stdio) stream?.on('error', () => undefined);
    return { child, startFailure };
  } catch (error) {
    // Node throws some failures at once, such as an environment that is too large.
    const startFailure = Promise.resolve((error as Error).message);
    return { child: createUnstarted(stdio), startFailure };
  }
}

/** Returns a process that never runs, with streams that never carry anything. */
function createUnstarted(stdio: BashOptions['stdio']): ChildProcess {
  const streams = stdio.map(() => new PassThrough());
  const [stdin, stdout, stderr] = streams;
  return Object.assign(new ChildProcess(), { stdio: streams, stdin, stdout, stderr });
}
