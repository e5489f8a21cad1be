// The first write to a stream makes Node compile its stream code, which slows down a short run.
import { writeSync } from 'node:fs';
import type { Writable } from 'node:stream';

/** Writes what a pipe takes at once. Returns the rest, which the caller must write to the stream; empty if none. */
export function writeDirectly(pipe: Writable, text: string): string | Uint8Array {
  // Not a public property, so it may be absent.
  const { _handle: handle } = pipe as { _handle?: { fd?: number } | null };
  if (handle?.fd === undefined || pipe.writableLength > 0) return text;
  try {
    const written = writeSync(handle.fd, text);
    return written === Buffer.byteLength(text) ? '' : Buffer.from(text).subarray(written);
  } catch {
    // The stream waits if the pipe is full, and reports any other error.
    return text;
  }
}
