/** Text that a person has saved. Decoding another encoding as UTF-8 would garble paths and secrets without a word. */
import { isUtf8 } from 'node:buffer';

/** The text, without a byte order mark. Throws an error that names the encoding if it is not UTF-8. */
export function decodeUtf8(bytes: Buffer): string {
  const refuse = (found: string, from: string): Error =>
    new Error(`found ${found}, expected UTF-8; convert it with \`iconv -f ${from} -t utf-8\``);
  const start = bytes.toString('hex', 0, 4);
  if (/^(fffe0000|0000feff)/.test(start)) throw refuse('UTF-32', 'utf-32');
  if (/^(fffe|feff)/.test(start)) throw refuse('UTF-16', 'utf-16');
  // Without a mark, every other byte of plain letters is zero.
  if (/^((?!00)..00){2}/.test(start)) throw refuse('UTF-16', 'utf-16le');
  if (/^(00(?!00)..){2}/.test(start)) throw refuse('UTF-16', 'utf-16be');
  if (isUtf8(bytes)) return new TextDecoder().decode(bytes);
  const lines = bytes.toString('latin1').split('\n');
  const line = lines.findIndex((text) => !isUtf8(Buffer.from(text, 'latin1'))) + 1;
  throw refuse(`Latin-1 or another encoding in line ${line}`, 'latin1');
}
