// What the records say about the read-only checks on targets.
import { defaultRecord, readRecords } from '../../results/files/committed-record.ts';
import { readLocalChecks } from '../../results/files/local-checks.ts';
import type { RecordedCheck } from '../../results/record/format.ts';
import { mergeChecks } from '../../results/record/merge.ts';
import { loadConfig } from '../config/config.ts';

/**
 * Resolves to the last check of each page on each target that the config still has. `record` is the pattern of the
 * committed files, from the folder of the config. Default: the config's `record`.
 */
export async function readChecks(cwd: string, record?: string): Promise<readonly RecordedCheck[]> {
  const { config, folder } = await loadConfig(undefined, cwd);
  const committed = readRecords(record ?? config.record ?? defaultRecord, folder);
  const checks = [...committed.flatMap((file) => file.checks), ...readLocalChecks(folder)];
  return mergeChecks(checks).filter(({ target }) => Object.hasOwn(config.targets ?? {}, target));
}
