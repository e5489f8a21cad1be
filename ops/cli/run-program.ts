// Runs a child process to its end and collects its output.
import { spawn } from 'node:child_process';

export type ProcessResult = {
  /** 127 if the program does not exist, null if it was killed. */
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
  /** Unix milliseconds of the first output, or of the exit if there was none. */
  readonly firstAt: number;
};

/**
 * Kills the process after `timeoutMs`. `input` is written to stdin, which is empty by default. Of a stream that contains
 * `start`, only what follows counts as output.
 */
export function runProgram(
  args: readonly string[],
  environment: NodeJS.ProcessEnv,
  timeoutMs: number,
  input: string | Buffer = '',
  start = '',
): Promise<ProcessResult> {
  const { promise, resolve } = Promise.withResolvers<ProcessResult>();
  const [program = '', ...rest] = args;
  const child = spawn(program, rest, {
    env: environment,
    stdio: ['pipe', 'pipe', 'pipe'],
    timeout: timeoutMs,
    killSignal: 'SIGKILL',
  });
  // The program may exit without reading its input. Its exit code tells whether it succeeded.
  child.stdin.on('error', () => undefined);
  child.stdin.end(input);
  const trim = (text: string): string =>
    text.includes(start) ? text.slice(text.indexOf(start) + start.length) : text;
  let out = '';
  let err = '';
  let firstAt: number | undefined;
  child.stdout.setEncoding('utf8').on('data', (part: string) => {
    out += part;
    if (firstAt === undefined && out.includes(start) && trim(out) !== '') firstAt = Date.now();
  });
  child.stderr.setEncoding('utf8').on('data', (part: string) => (err += part));
  child.once('error', (error: NodeJS.ErrnoException) =>
    resolve({ code: 127, out, err: error.message, firstAt: Date.now() }),
  );
  // Another process may hold the streams of a killed one, as the master of a shared ssh connection does.
  child.once('exit', () => {
    if (child.killed) for (const stream of [child.stdout, child.stderr]) stream.destroy();
  });
  child.once('close', (code) =>
    resolve({ code, out: trim(out), err: trim(err), firstAt: firstAt ?? Date.now() }),
  );
  return promise;
}
