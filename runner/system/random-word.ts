// Unguessable random words. Read from the kernel, because loading `node:crypto` takes longer than running a short page.
import { closeSync, openSync, readSync } from 'node:fs';

/** Sixteen base64url characters: 96 bits. */
export function randomWord(): string {
  const bytes = Buffer.alloc(12);
  const source = openSync('/dev/urandom', 'r');
  try {
    readSync(source, bytes);
  } finally {
    closeSync(source);
  }
  return bytes.toString('base64url');
}
