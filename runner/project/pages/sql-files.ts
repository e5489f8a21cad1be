// Reads the files that the SQL steps of a page include with `\i`.
import { readFileSync, statSync } from 'node:fs';
import { dirname, isAbsolute, resolve } from 'node:path';
import type { WorkingFolder } from '../../model/plan.ts';
import type { FileReader } from '../../page/sql/included-files.ts';

/** A larger file, such as a dump, would take every command seconds to parse. */
const fileBytesMax = 1024 * 1024;

/** `page` is an absolute path. A relative path begins in the folder in which the page's shell does. */
export function openSqlFiles(
  page: string,
  cwd: string,
  folder: WorkingFolder = 'caller',
): FileReader {
  return (path) => {
    // Only an earlier step can put a file into a new folder.
    if (folder === 'new' && !isAbsolute(path)) return undefined;
    const absolute = resolve(folder === 'page' ? dirname(page) : cwd, path);
    try {
      const facts = statSync(absolute);
      if (!facts.isFile() || facts.size > fileBytesMax) return undefined;
      // Like psql, the decoder passes over a byte order mark.
      return new TextDecoder().decode(readFileSync(absolute)).replaceAll('\r\n', '\n');
    } catch {
      return undefined;
    }
  };
}
