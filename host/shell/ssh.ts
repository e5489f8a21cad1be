// Runs a command on a host with the operator's own ssh.
import { execFile } from 'node:child_process';
import type { Fleet, Ran } from './call.ts';

const limits = { timeout: 60_000, maxBuffer: 2 ** 28, killSignal: 'SIGKILL' } as const;

export function runOverSsh(
  host: string,
  command: string,
  input: Buffer,
  signal?: AbortSignal,
): Promise<Ran> {
  return new Promise((resolve) => {
    const args = ['-o', 'BatchMode=yes', '-o', 'ConnectTimeout=4', host, command];
    const child = execFile(
      'ssh',
      args,
      { ...limits, ...(signal && { signal }) },
      (error, out, err) => {
        if (error?.name === 'AbortError') resolve({ code: null, out, err });
        else if (typeof error?.code === 'string') resolve({ code: 127, out, err: error.message });
        else resolve({ code: error ? (error.code ?? null) : 0, out, err });
      },
    );
    // A failed login reads no input, and its exit code says so.
    child.stdin?.on('error', () => undefined).end(input);
  });
}

/** Every host gets this long, and a slow fleet gets three times as long as its fastest answer took. */
const patienceMs = 7_000;
const patienceFactor = 3;

/** Returns a runner for commands that only read, and that start together. It gives up on a host that hangs while the others answer. */
export function runSideBySide(): Fleet['run'] {
  const start = performance.now();
  const giveUp = new AbortController();
  return async (host, command, input) => {
    const ran = await runOverSsh(host, command, input, giveUp.signal);
    const elapsedMs = performance.now() - start;
    const limitMs = Math.max(patienceMs, patienceFactor * elapsedMs);
    // The timer of the fastest answer is the first to end.
    if (ran.code === 0) setTimeout(() => giveUp.abort(), limitMs - elapsedMs).unref();
    return ran;
  };
}
