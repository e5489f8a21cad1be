// The checkout's own record, which every test run updates. Each test has a file, so that runs seldom wait for each other.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { controlKinds } from '../../model/plan.ts';
import type { Inferred } from '../../model/schemas/inferred.ts';
import { inputsSchema } from '../../model/schemas/trace.ts';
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

/** The last run of one of a scenario's controls, for `vacuity --reuse`. */
const controlSchema = z.object({
  kind: z.enum(controlKinds),
  inputs: inputsSchema,
  report: z.unknown(),
});

const fileSchema = z.object({
  schema: z.literal(2),
  runs: z.array(localRunSchema),
  controls: z.array(controlSchema).optional(),
});

export type LocalRun = Inferred<typeof localRunSchema>;
type LocalControl = Inferred<typeof controlSchema>;
type TestFile = Inferred<typeof fileSchema>;

/** `tests` are the names of those to read. Default: all. */
export function readLocalRecord(root: string, tests?: readonly string[]): readonly LocalRun[] {
  const folder = join(root, localRecordFolder);
  const names = tests?.map(nameFile) ?? (existsSync(folder) ? readdirSync(folder) : []);
  return names
    .filter((name) => name.endsWith('.json'))
    .flatMap((name) => readTest(join(folder, name)).runs);
}

export function readLocalControls(root: string, test: string): readonly LocalControl[] {
  return readTest(join(root, localRecordFolder, nameFile(test))).controls ?? [];
}

/** Throws what the file system throws. */
export function addToLocalRecord(root: string, run: LocalRun): Promise<void> {
  // Of two copies of one run, that in the file may have the report for `--reuse`.
  return updateTest(root, nameTest(run), (file) => ({
    ...file,
    runs: [...mergeRuns([run], file.runs)],
  }));
}

/** Throws what the file system throws. */
export function addLocalControl(root: string, test: string, control: LocalControl): Promise<void> {
  return updateTest(root, test, ({ controls = [], ...file }) => ({
    ...file,
    controls: [...controls.filter(({ kind }) => kind !== control.kind), control],
  }));
}

async function updateTest(
  root: string,
  test: string,
  change: (file: TestFile) => TestFile,
): Promise<void> {
  const folder = join(root, localRecordFolder);
  const path = join(folder, nameFile(test));
  createOutputFolder(folder);
  await withFileLock(path, () => writeState(path, `${JSON.stringify(change(readTest(path)))}\n`));
}

function nameFile(test: string): string {
  return `${digest(test)}.json`;
}

/** A file that is missing or damaged has no runs, so its test runs again and replaces it. */
function readTest(path: string): TestFile {
  try {
    return fileSchema.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    return { schema: 2, runs: [] };
  }
}
