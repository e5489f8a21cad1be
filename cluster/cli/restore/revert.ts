/** `engram restore --revert`: puts back the data directory that one restore has replaced, and deletes nothing. */
import { basename, dirname, join } from 'node:path';
import type { RestoredRecord } from '../../backup/restored.ts';
import { StartError } from '../../errors.ts';
import type { Disk } from '../../io/disk.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import type { BackupEdges, BackupOutput } from '../backup/edges.ts';
import { loadNodeConfig } from '../node-config.ts';
import type { RevertWork } from './arguments.ts';
import { findFreePath, findPrevious, isFolder, readRestored, requireStopped } from './data-root.ts';

/** Between the two renames of a restore or a revert, only the folders beside the data directory exist. */
async function findRecord(disk: Disk, path: string, epoch: number): Promise<RestoredRecord | null> {
  if (await isFolder(path)) return await readRestored(disk, path);
  const names = (await disk.list(dirname(path))).filter((name) =>
    name.startsWith(`${basename(path)}.restor`),
  );
  const records = await Promise.all(
    names.map((name) => readRestored(disk, join(dirname(path), name))),
  );
  const matching = records.flatMap((record) => (record?.cluster_epoch === epoch ? record : []));
  return matching.sort((a, b) => b.restored_at_ms - a.restored_at_ms)[0] ?? null;
}

export async function runRevert(work: RevertWork, { env }: BackupEdges): Promise<BackupOutput> {
  const { dataRoot: path, nodeId } = await loadNodeConfig(work.config, env);
  const disk = createSystemDisk();
  const report = (sentence: string, fields: object): BackupOutput => ({
    ok: true,
    text: `${work.json ? JSON.stringify({ node_id: nodeId, ...fields }) : `${nodeId} ${sentence}`}\n`,
  });
  const record = await findRecord(disk, path, work.epoch);
  if (record === null || record.cluster_epoch < work.epoch)
    return report(`has its data from before epoch ${work.epoch}`, { state: 'already' });
  if (record.cluster_epoch > work.epoch)
    throw new StartError(
      `\`${path}\` is from a later restore, with epoch ${record.cluster_epoch}.`,
      {
        hint: 'revert that one first',
      },
    );
  const previous = findPrevious(path, record);
  if (previous !== null && !(await isFolder(previous)))
    throw new StartError(`The data from before the restore is no longer in \`${previous}\`.`, {
      hint: 'move it back there, or restore the cluster to another time',
    });
  const aside = (await isFolder(path)) ? await findFreePath(`${path}.restored`) : null;
  if (!work.dryRun) {
    await requireStopped(disk, path);
    if (aside !== null) await disk.rename(path, aside);
    if (previous !== null) await disk.rename(previous, path);
    await disk.syncDirectory(dirname(path));
  }
  const kept = aside === null ? '' : `, keeping the restored data in ${aside}`;
  return report(
    `${work.dryRun ? 'would go' : 'went'} back to ${previous ?? 'an empty data directory'}${kept}`,
    { state: work.dryRun ? 'would' : 'done', previous, moved_aside: aside },
  );
}
