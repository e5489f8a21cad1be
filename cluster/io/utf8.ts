/** Text that a person has saved. Decoding another encoding as UTF-8 would garble paths and secrets without a word. */

/** The text, without a byte order mark. Throws an error if it is not UTF-8. */
export function decodeUtf8(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw new Error('the file is not UTF-8; save it as UTF-8');
  }
}
