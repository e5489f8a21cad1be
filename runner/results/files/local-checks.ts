// The read-only checks of this checkout, which `runbook record` adds to the committed record.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as z from 'zod';
import { withFileLock } from '../../system/file-lock.ts';
import { createOutputFolder, stateFolder, writeState } from '../../system/state-folder.ts';
import { type RecordedCheck, recordedCheckSchema } from '../record/format.ts';
import { mergeChecks } from '../record/merge.ts';
import { orderAfter } from '../record/order.ts';

/** Below the folder of the config. */
export const localChecksFile = join(stateFolder, 'checks.json');

const fileSchema = z.object({ schema: z.literal(1), checks: z.array(recordedCheckSchema) });

/** A file that is missing or damaged has no checks, and the next check replaces it. */
export function readLocalChecks(root: string): readonly RecordedCheck[] {
  try {
    return fileSchema.parse(JSON.parse(readFileSync(join(root, localChecksFile), 'utf8'))).checks;
  } catch {
    return [];
  }
}

/** Throws what the file system throws. */
export async function addToLocalChecks(
  root: string,
  added: readonly RecordedCheck[],
): Promise<void> {
  const path = join(root, localChecksFile);
  createOutputFolder(dirname(path));
  await withFileLock(path, () => {
    const known = readLocalChecks(root);
    const checks = mergeChecks([...known, ...added.map((check) => orderAfter(check, known))]);
    writeState(path, `${JSON.stringify({ schema: 1, checks })}\n`);
  });
}
