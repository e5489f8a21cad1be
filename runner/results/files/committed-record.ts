// Reads the records that the config names, and adds runs to one.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { globSync } from 'glob';
import { UserError } from '../../errors.ts';
import { withFileLock } from '../../system/file-lock.ts';
import { prepareReport, writeReport } from '../../system/write-report.ts';
import type { RecordedRun, StoredRecord } from '../record/format.ts';
import { mergeChecks, mergePageHistories, mergeRuns } from '../record/merge.ts';
import { formatRecord, parseStoredRecord } from '../record/record-file.ts';

export interface RecordFile extends StoredRecord {
  readonly path: string;
}

/** The file of a project whose config names none. */
export const defaultRecord = 'runbook-record.json';

/** `pattern` is the config's `record`. It matches nothing until the first record is written. */
export function findRecords(pattern: string, root: string): readonly string[] {
  // Every run asks twice, and the library takes milliseconds even for a plain name.
  if (pattern === defaultRecord) {
    const path = resolve(root, pattern);
    return existsSync(path) && !statSync(path).isDirectory() ? [path] : [];
  }
  return globSync(pattern, { cwd: root, absolute: true, nodir: true }).toSorted();
}

export function readRecords(pattern: string, root: string): readonly RecordFile[] {
  return findRecords(pattern, root).map((path) => ({ path, ...readRecord(path, root) }));
}

/** Resolves to all runs that the file has afterward, which are none of a deleted page. Their paths start at `root`. */
export function addToRecord(
  path: string,
  runs: readonly RecordedRun[],
  root: string,
  { pages = [], checks = [] }: Partial<Omit<StoredRecord, 'runs'>> = {},
): Promise<readonly RecordedRun[]> {
  prepareReport(path, '--out');
  return withFileLock(path, () => {
    const earlier = existsSync(path) ? readRecord(path, root) : { runs: [], pages: [], checks: [] };
    const merged = mergeRuns(earlier.runs, runs).filter((run) => hasFiles(run, root));
    const histories = mergePageHistories([...earlier.pages, ...pages]).filter(({ page }) =>
      existsSync(resolve(root, page)),
    );
    const lastChecks = mergeChecks([...earlier.checks, ...checks]).filter(({ checked }) =>
      existsSync(resolve(root, checked)),
    );
    writeReport(path, formatRecord(merged, histories, lastChecks));
    return merged;
  });
}

export function hasFiles({ file, scenario }: RecordedRun, root: string): boolean {
  return [file, scenario?.file ?? file].every((path) => existsSync(resolve(root, path)));
}

function readRecord(path: string, root: string): StoredRecord {
  const text = readFileSync(path, 'utf8');
  try {
    return parseStoredRecord(relative(root, path), text);
  } catch (error) {
    throw new UserError((error as Error).message);
  }
}
