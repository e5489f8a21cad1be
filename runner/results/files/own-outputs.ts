// Knows the files of a project that the runner has written, so that they do not count as inputs of its tests.
import { existsSync, fstatSync, readFileSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import * as z from 'zod';
import { stateFolder, writeState } from '../../system/state-folder.ts';

const listFile = join(stateFolder, 'outputs.json');

/** Some callers give each report a new name. */
const outputsKept = 1_000;

/** Returns absolute paths. A list that is missing or damaged is empty, so those files count as inputs. */
export function readOwnOutputs(root: string): readonly string[] {
  try {
    const names = z.array(z.string()).parse(JSON.parse(readFileSync(join(root, listFile), 'utf8')));
    return names.map((name) => resolve(root, name));
  } catch {
    return [];
  }
}

/** `files` are absolute. Where the list cannot be written, neither can the record beside it, which says so. */
export function noteOwnOutputs(root: string, files: readonly string[]): void {
  const known = readOwnOutputs(root);
  if (files.every((file) => known.includes(file))) return;
  const all = [...new Set([...known, ...files])].slice(-outputsKept);
  try {
    writeState(join(root, listFile), JSON.stringify(all.map((file) => relative(root, file))));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
  }
}

/** Returns those of the files to which the caller has redirected what this process prints. */
export function findRedirects(files: readonly string[]): readonly string[] {
  const streams = [1, 2].map((stream) => fstatSync(stream)).filter((found) => found.isFile());
  if (streams.length === 0) return [];
  return files.filter((file) => {
    const found = existsSync(file) ? statSync(file) : undefined;
    return streams.some(({ dev, ino }) => found?.dev === dev && found.ino === ino);
  });
}

/** How a record and a JSON report begin, such as `{"schema":2,"runs":{"00":[`. */
const ownStart = /^\{\s*"schema": ?\d,\s*(?:"runs":\{"00":\[|"outcome": ?"\w+",\s*"startedAt":)/;

/** Records and reports also come from other computers, so they are known by their content. */
export function isRecordOrReport(content: Buffer): boolean {
  return ownStart.test(content.toString('utf8', 0, 100));
}
