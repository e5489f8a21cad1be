import { execFile } from 'node:child_process';
import type { Ran } from './call.ts';

const limits = { timeout: 60_000, maxBuffer: 2 ** 28, killSignal: 'SIGKILL' } as const;

export function runOverSsh(host: string, command: string, input: Buffer): Promise<Ran> {
  return new Promise((resolve) => {
    const args = ['-o', 'BatchMode=yes', '-o', 'ConnectTimeout=4', host, command];
    const child = execFile('ssh', args, limits, (error, out, err) => {
      if (typeof error?.code === 'string') resolve({ code: 127, out, err: error.message });
      else resolve({ code: error ? (error.code ?? null) : 0, out, err });
    });
    // A failed login reads no input, and its exit code says so.
    child.stdin?.on('error', () => undefined).end(input);
  });
}
