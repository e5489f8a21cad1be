// Reads the records that the config names, and adds runs to one.
import { existsSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { globSync } from 'glob';
import { UserError } from '../../errors.ts';
import { formatRecord, parseRecord, type RecordedRun } from '../../record/format.ts';
import { mergeRuns } from '../../record/merge.ts';
import { prepareReport, writeReport } from '../../system/write-report.ts';

export interface RecordFile {
  readonly path: string;
  readonly runs: readonly RecordedRun[];
}

/** `pattern` is the config's `record`. It matches nothing until the first record is written. */
export function readRecords(pattern: string, root: string): readonly RecordFile[] {
  return globSync(pattern, { cwd: root, absolute: true, nodir: true })
    .toSorted()
    .map((path) => ({ path, runs: readRuns(path, root) }));
}

/** Returns all runs that the file has afterward. The paths in a record start at `root`. */
export function addToRecord(
  path: string,
  runs: readonly RecordedRun[],
  root: string,
): readonly RecordedRun[] {
  const earlier = existsSync(path) ? readRuns(path, root) : [];
  const exists = (file: string): boolean => existsSync(resolve(root, file));
  const merged = mergeRuns(earlier, runs, exists);
  prepareReport(path, '--out');
  writeReport(path, formatRecord(merged));
  return merged;
}

function readRuns(path: string, root: string): readonly RecordedRun[] {
  const text = readFileSync(path, 'utf8');
  try {
    return parseRecord(relative(root, path), text);
  } catch (error) {
    throw new UserError((error as Error).message);
  }
}
