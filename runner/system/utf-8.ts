// Decodes files that people write or keep. In another encoding than UTF-8, values would be garbled without an error.
import { UserError } from '../errors.ts';

/** Without a byte order mark. `name` is only used in messages. */
export function decodeUtf8(bytes: Uint8Array, name: string): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw new UserError(
      `Unexpected encoding of \`${name}\`, expected UTF-8`,
      'save the file as UTF-8',
    );
  }
}
