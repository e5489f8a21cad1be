// Reads a page for an update, and replaces it atomically.
import { createHash } from 'node:crypto';
import { access, constants, readFile, realpath, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { UserError } from '../../errors.ts';
import { replaceFile } from '../../system/replace-file.ts';

export interface PageFile {
  /** As given by the caller. */
  readonly path: string;
  /** With all links resolved. */
  readonly real: string;
  readonly bytes: Uint8Array;
  /** Without a byte order mark. */
  readonly text: string;
  readonly hasMark: boolean;
}

/** `sha256`: hash of the page when it was checked. */
export async function readPageFile(
  path: string,
  absolute: string,
  sha256: string,
): Promise<PageFile> {
  const real = await realpath(absolute);
  const bytes = await readFile(real);
  if (createHash('sha256').update(bytes).digest('hex') !== sha256) {
    throw new UserError(`\`${path}\` has changed since it was checked: run the command again`);
  }
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
  const hasMark = text.startsWith('\ufeff');
  return { path, real, bytes, text: hasMark ? text.slice(1) : text, hasMark };
}

export async function isWritable({ real }: PageFile): Promise<boolean> {
  try {
    await access(real, constants.W_OK);
    await access(dirname(real), constants.W_OK);
    // Root can write to any file, but a page without write permissions is read-only on purpose.
    return ((await stat(real)).mode & 0o222) !== 0;
  } catch {
    return false;
  }
}

/** Checked before the run, so that a long run cannot end with a page that is not writable. */
export async function refuseReadOnly(file: PageFile): Promise<void> {
  if (await isWritable(file)) return;
  throw new UserError(
    `\`${file.path}\` is read-only, so it could not be updated; nothing was run`,
    '`--dry-run` shows what would change',
  );
}

/** Writes through links and keeps the file's mode. Returns false, without writing, if the file has changed since. */
export async function writePageFile(file: PageFile, text: string): Promise<boolean> {
  const now = await readFile(file.real).catch(() => undefined);
  if (now === undefined || !now.equals(file.bytes)) return false;
  const { mode } = await stat(file.real);
  replaceFile(file.real, (file.hasMark ? '\ufeff' : '') + text, mode & 0o7777);
  return true;
}
