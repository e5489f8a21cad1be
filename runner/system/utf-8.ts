// Decodes files that people write or keep. In another encoding than UTF-8, values would be garbled without an error.
import { UserError } from '../errors.ts';

/** Without a byte order mark. `name` is only used in messages. */
export function decodeUtf8(bytes: Uint8Array, name: string): string {
  const refuse = (found: string): never => {
    throw new UserError(`Unexpected ${found}, expected UTF-8`, 'save the file as UTF-8');
  };
  const [first, second] = bytes;
  const hasMark = (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);
  // Without a mark, UTF-16 of Latin letters is valid UTF-8 in which every other byte is NUL.
  if (hasMark || first === 0 || second === 0) refuse(`encoding UTF-16 of \`${name}\``);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    const [before = ''] = new TextDecoder().decode(bytes).split('\ufffd', 1);
    const line = before.split('\n').length;
    return refuse(`byte in line ${line} of \`${name}\`, perhaps Latin-1 or Windows-1252`);
  }
}
