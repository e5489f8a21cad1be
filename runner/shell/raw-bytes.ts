// Keeps bytes that are no UTF-8 in a string, as Python's `surrogateescape` does. `quoteForBash` gives them back.
import { isUtf8 } from 'node:buffer';

/** A byte above 127 becomes the lone surrogate with this offset, which no valid text has. */
const offset = 0xdc00;

/** `bytes` has one character for each byte, as the encoding `latin1` makes it. */
export function decodeBytes(bytes: string): string {
  const buffer = Buffer.from(bytes, 'latin1');
  if (isUtf8(buffer)) return buffer.toString();
  return bytes.replaceAll(/[\x80-\xff]/g, (byte) =>
    String.fromCharCode(offset + byte.charCodeAt(0)),
  );
}
