// Starts programs. execa is loaded on first use, because commands that only look at a lab start none.
import type { Options } from 'execa';
import { systemPath } from './defaults.ts';
import { LabError, lastLines } from './error.ts';

/** The process is not ended with this one, and its output is not kept: namespaces and pipes decide how long it lives. */
export const longLived = {
  reject: false,
  buffer: false,
  cleanup: false,
} as const satisfies Options;

export async function loadExeca() {
  return (await import('execa')).execa;
}

/** Runs a program to its end, whatever its exit code is. */
export async function attempt(
  [program = '', ...args]: readonly string[],
  { input = '' as string | Uint8Array, timeoutMs = 30_000, env = {} } = {},
) {
  const execa = await loadExeca();
  const limits = { timeout: timeoutMs, killSignal: 'SIGKILL', cleanup: false } as const;
  return await execa(program, args, {
    ...limits,
    input,
    env: { PATH: systemPath(), ...env },
    reject: false,
    stripFinalNewline: false,
  });
}

/** Runs a short command that sets up machines, and returns its stdout. Throws if it fails. */
export async function run(args: readonly string[], input = ''): Promise<string> {
  const { failed, stdout, stderr, originalMessage = '' } = await attempt(args, { input });
  if (!failed) return stdout;
  throw new LabError(
    'machine-failed',
    `\`${args.join(' ')}\` failed`,
    lastLines(stderr || originalMessage),
  );
}
