// Starts the bash of a session, on this host or behind the prefix of a target.
import { existsSync } from 'node:fs';
import { execa } from 'execa';

interface BashOptions {
  readonly prefix: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Default: the runner's working directory. */
  readonly cwd: string | undefined;
  /** A number is an open file descriptor. */
  readonly stdio: readonly ('pipe' | 'ignore' | number)[];
}

export function startBash({ prefix, env, cwd, stdio }: BashOptions) {
  const [command = 'bash', ...args] = [...prefix, 'bash', '--norc', '--noprofile', '-s'];
  const subprocess = execa(command, args, {
    env,
    extendEnv: false,
    cwd: cwd ?? ownDirectory(),
    // execa's types know only the descriptors up to 9, but it passes on any.
    stdio: stdio as readonly ['pipe', 'pipe', 'pipe'],
    // Own session and process group: no terminal for password prompts, and one group to signal.
    detached: true,
    buffer: false,
    reject: false,
  });
  /** Settles with the reason if the process could not be started, and never otherwise. */
  const startFailure = new Promise<string>((resolve) => {
    if (subprocess.pid === undefined)
      void subprocess.then(({ cause }) => resolve((cause as Error).message));
  });
  return { child: subprocess.nodeChildProcess, startFailure };
}

/** execa always changes to a directory by its path. This path still works after a step has moved or removed it. */
function ownDirectory(): string {
  return existsSync('/proc/self/cwd') ? '/proc/self/cwd' : process.cwd();
}
