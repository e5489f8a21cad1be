// Reads the file of a page, but no more of it than it takes to see that it is too long.
import { closeSync, openSync, readSync } from 'node:fs';
import { longestPage } from '../model/source.ts';

/** A character takes at most three bytes, and a byte order mark is not counted. */
const bytesMax = 3 * (longestPage + 2);
const chunkBytes = 65_536;

/** Throws what the file system throws. */
export function readPageBytes(path: string): Buffer {
  const descriptor = openSync(path, 'r');
  try {
    const chunks: Buffer[] = [];
    let total = 0;
    while (total < bytesMax) {
      const chunk = Buffer.allocUnsafe(chunkBytes);
      const length = readSync(descriptor, chunk);
      if (length === 0) break;
      chunks.push(chunk.subarray(0, length));
      total += length;
    }
    return Buffer.concat(chunks);
  } finally {
    closeSync(descriptor);
  }
}
