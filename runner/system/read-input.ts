// Reads a file that the caller has named. It may be a pipe, and `-` is standard input.
import { existsSync, readFileSync, readSync, statSync } from 'node:fs';
import { resolve } from 'node:path';

/** A pipe gives its content only once. */
const drained = new Map<string, Buffer>();

/** Throws what the file system throws. */
export function readInput(file: string, cwd: string): Buffer {
  const path = resolve(cwd, file);
  // Linux cannot open these paths if the parent passes a socket, as Node and systemd do.
  const isStdin = file === '-' ? !existsSync(path) : ['/dev/stdin', '/dev/fd/0'].includes(path);
  if (!isStdin && statSync(path).isFile()) return readFileSync(path);
  const bytes = drained.get(path) ?? (isStdin ? readStdin() : readFileSync(path));
  drained.set(path, bytes);
  return bytes;
}

function readStdin(): Buffer {
  const chunks: Buffer[] = [];
  const buffer = Buffer.alloc(65_536);
  for (;;) {
    try {
      const length = readSync(0, buffer);
      if (length === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(buffer.subarray(0, length)));
    } catch (error) {
      // The descriptor does not block, and the writer is not ready.
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}
