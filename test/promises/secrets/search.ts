// Searches all that a command has written or sent for planted values, also where it is encoded or compressed.
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { unzipSync } from 'node:zlib';

export type Texts = Readonly<Record<string, string>>;

/** A part of this length gives a secret away, and does not turn up by chance. */
const partLength = 12;

/** Returns the files below the folder by their paths, without those that still are as in `given`. */
export function readWritten(folder: string, given: Texts = {}): Texts {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((path) => [relative(folder, path), expand(readFileSync(path))] as const);
  return Object.fromEntries(files.filter(([path, text]) => given[path] !== text));
}

/** Returns one line for each planted value in each text. */
export function findLeaks(texts: Texts, planted: Texts): readonly string[] {
  return Object.entries(texts).flatMap(([place, text]) => {
    const readable = decode(text);
    return Object.entries(planted)
      .filter(([, value]) =>
        [value.slice(0, partLength), value.slice(-partLength)].some((part) =>
          readable.includes(part),
        ),
      )
      .map(([name]) => `${place}: ${name}`);
  });
}

/** Returns the text without escapes and line breaks, followed by what each word of base64 in it stands for. */
function decode(text: string): string {
  const plain = text
    .replaceAll(/%([\da-f]{2})/gi, (_, code) => String.fromCharCode(Number.parseInt(code, 16)))
    .replaceAll(/\\n|\\/g, '');
  const words = new Set(text.replaceAll('\\n', '\n').match(/[\w+/-]{20,}/g));
  const decoded = [...words].map((word) => expand(Buffer.from(word, 'base64')));
  return [plain, plain.replaceAll(/\s/g, ''), ...decoded].join('\n');
}

/** Links and the index of the search are compressed. */
function expand(bytes: Buffer): string {
  try {
    return unzipSync(bytes).toString();
  } catch {
    return bytes.toString();
  }
}
