// Describes files as lines that can be compared: their owner and mode, and their text or a fingerprint.
import { createHmac, randomBytes } from 'node:crypto';
import { closeSync, constants, openSync, readlinkSync, readSync, type Stats } from 'node:fs';

/** Settings and programs. Elsewhere files are data, and one that only grows has not changed. */
const settings = /^\/(?:etc|usr|opt|run|var\/spool\/cron)\/|^\/(?:root|home\/[^/]+)\/\./;
const blockBytes = 65_536;
const mostBlocks = 16;

/** With a key of its own, a fingerprint does not help to guess a password. */
const key = randomBytes(16);

export function fingerprint(content: string | Uint8Array): string {
  return createHmac('sha256', key).update(content).digest('hex').slice(0, 10);
}

type Known = {
  readonly version: string;
  readonly size: number;
  readonly digest: string;
  /** When it was first seen, so that a change of its mode does not change its text. */
  readonly isPrivate: boolean;
  readonly content: readonly string[];
};

export class FileReader {
  readonly #known = new Map<string, Known>();

  /** `name`: the path on its host. `path`: where this process finds it. */
  describe(name: string, path: string, stats: Stats): readonly string[] {
    if (stats.isSymbolicLink()) return [`link to ${readlinkSync(path)}`];
    const access = `mode ${(stats.mode & 0o7777).toString(8)}, owner ${stats.uid}:${stats.gid}`;
    return stats.isFile() ? [access, ...this.#readContent(name, path, stats)] : [access];
  }

  #readContent(name: string, path: string, stats: Stats): readonly string[] {
    const { size, ino, ctimeMs } = stats;
    const version = `${ino} ${size} ${ctimeMs}`;
    const known = this.#known.get(name);
    if (known?.version === version) return known.content;
    const bytes = readSample(path, size);
    const digest = fingerprint(bytes);
    const isPrivate = known?.isPrivate ?? (stats.mode & 0o004) === 0;
    let content: readonly string[] = [`${size} bytes, fingerprint ${digest}`];
    if (!settings.test(name)) {
      if (known && size >= known.size && fingerprint(readSample(path, known.size)) === known.digest)
        ({ content } = known);
    } else if (size <= blockBytes && !bytes.includes(0))
      content = bytes
        .toString()
        .split('\n')
        .filter((line) => line.trim() !== '')
        .map(
          (line) =>
            `| ${isPrivate || mayBeSecret(line) ? `(withheld ${fingerprint(line)})` : line}`,
        );
    this.#known.set(name, { version, size, digest, isPrivate, content });
    return content;
  }
}

function mayBeSecret(line: string): boolean {
  return /(?:pass\w*|secret|token|key)["']?\s*[=:]|[\w+/=]{32}|:\$\w+\$|:\/\/[^/\s]+:[^/\s]+@/i.test(
    line,
  );
}

/** The first `size` bytes; of more than 1 MiB, blocks from all parts. */
function readSample(path: string, size: number): Buffer {
  if (size === 0) return Buffer.alloc(0);
  const sample = Buffer.alloc(Math.min(size, blockBytes * mostBlocks));
  const stride = Math.max(blockBytes, (size - blockBytes) / (mostBlocks - 1));
  const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    for (let at = 0; at < sample.length; at += blockBytes)
      readSync(
        file,
        sample,
        at,
        Math.min(blockBytes, sample.length - at),
        Math.round((at / blockBytes) * stride),
      );
    return sample;
  } finally {
    closeSync(file);
  }
}
