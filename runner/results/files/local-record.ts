// The checkout's own record, which every test run updates. Each test has a file, so that runs seldom wait for each other.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { digest } from '../../page/digests.ts';
import { withFileLock } from '../../system/file-lock.ts';
import { createOutputFolder, stateFolder, writeState } from '../../system/state-folder.ts';
import { nameTest, recordedRunSchema } from '../record/format.ts';
import { mergeRuns } from '../record/merge.ts';

/** Below the folder of the config. */
export const localRecordFolder = join(stateFolder, 'record');

const localRunSchema = recordedRunSchema.extend({
  /** For `--reuse`: the report of a clean pass, and a digest of the system and the options that have shaped it. */
  reusable: z.object({ system: z.string(), report: z.unknown() }).optional(),
});

const fileSchema = z.object({ schema: z.literal(2), runs: z.array(localRunSchema) });

export type LocalRun = z.infer<typeof localRunSchema>;

/** `tests` are the names of those to read. Default: all. */
export function readLocalRecord(root: string, tests?: readonly string[]): readonly LocalRun[] {
  const folder = join(root, localRecordFolder);
  const names = tests?.map(nameFile) ?? (existsSync(folder) ? readdirSync(folder) : []);
  return names
    .filter((name) => name.endsWith('.json'))
    .flatMap((name) => readRuns(join(folder, name)));
}

/** Throws what the file system throws. */
export async function addToLocalRecord(root: string, run: LocalRun): Promise<void> {
  const folder = join(root, localRecordFolder);
  const path = join(folder, nameFile(nameTest(run)));
  createOutputFolder(folder);
  await withFileLock(path, () => {
    // Of two copies of one run, that in the file may have the report for `--reuse`.
    const runs = mergeRuns([run], readRuns(path));
    writeState(path, `${JSON.stringify({ schema: 2, runs })}\n`);
  });
}

function nameFile(test: string): string {
  return `${digest(test)}.json`;
}

/** A file that is missing or damaged has no runs, so its test runs again and replaces it. */
function readRuns(path: string): readonly LocalRun[] {
  try {
    return fileSchema.parse(JSON.parse(readFileSync(path, 'utf8'))).runs;
  } catch {
    return [];
  }
}
