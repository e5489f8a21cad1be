/** `engram data --inspect`: reads a data directory as a start would, and writes nothing. */
import { readdir, readlink, realpath } from 'node:fs/promises';
import type { Inspection, RestoreReport } from '../../contract/data-report.ts';
import { StartError, sentenceOf } from '../../errors.ts';
import type { Disk } from '../../io/disk.ts';
import { createSilentLogger } from '../../io/logger.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { firstClusterEpoch } from '../../model/cluster-epoch.ts';
import { dataFolder } from '../../node/disk/data-folder.ts';
import { readIdentity } from '../../node/disk/identity.ts';
import { openStorage } from '../../node/disk/storage.ts';
import { findPrevious, readRestored } from '../restore/data-root.ts';
import { findLastWrite, reportCopy } from './copies.ts';
import { withoutWrites } from './without-writes.ts';

/** These errors are about the reader, and say nothing about the data. */
const readersErrors = ['EACCES', 'EPERM', 'EMFILE', 'ENFILE', 'ENOMEM'];

/** `pid`: of the node that runs on the data, if one does. */
export async function inspectData(path: string, pid: number | null): Promise<Inspection> {
  const disk = withoutWrites(createSystemDisk());
  const inspection = await readOnce(disk, path, pid);
  // A running node may replace its checkpoint and trim its log while they are read.
  if (inspection.problem !== null && pid !== null) return await readOnce(disk, path, pid);
  return inspection;
}

async function readOnce(disk: Disk, path: string, pid: number | null): Promise<Inspection> {
  let epoch = firstClusterEpoch;
  let restore: RestoreReport | null = null;
  const history = () => ({ cluster_epoch: epoch.number, recovery: epoch.recovery, restore });
  try {
    epoch = (await readIdentity(disk, path))?.clusterEpoch ?? firstClusterEpoch;
    restore = await readRestore(disk, path);
    const storage = await openStorage(path, {
      disk,
      logger: createSilentLogger(),
      wallMs: Date.now,
      onFailed: () => undefined,
      skipsItems: true,
    });
    await storage.close();
    const groups = [...storage.recovered].map(([group, state]) => reportCopy(group, state));
    return {
      problem: pid === null ? null : await findDeletedLog(path, pid),
      ...history(),
      last_write_ms: findLastWrite(storage.recovered),
      // A copy that has moved to another node leaves only its vote behind.
      groups: groups.filter(({ voters, filling }) => voters.length > 0 || filling),
    };
  } catch (thrown) {
    return {
      problem: describeProblem(path, thrown),
      ...history(),
      last_write_ms: null,
      groups: [],
    };
  }
}

function describeProblem(path: string, thrown: unknown): string {
  const cause = thrown instanceof StartError ? thrown.cause : thrown;
  const code = (cause as NodeJS.ErrnoException | undefined)?.code ?? '';
  if (!readersErrors.includes(code)) return `${sentenceOf(thrown).replace(/\.$/, '')}.`;
  throw new StartError(`Cannot read \`${path}\`: ${sentenceOf(cause)}.`, {
    hint: "run the command with sudo: only root and the node's user can read the folder",
    cause,
  });
}

async function readRestore(disk: Disk, path: string): Promise<RestoreReport | null> {
  const record = await readRestored(disk, path);
  if (record === null) return null;
  return {
    snapshot_id: record.snapshot.snapshot_id,
    until_ms: record.until_ms,
    restored_at_ms: record.restored_at_ms,
    previous_path: findPrevious(path, record),
  };
}

/** A log that lacks its end looks whole. Only the open files of the running node show that the end was deleted. */
async function findDeletedLog(path: string, pid: number): Promise<string | null> {
  const { wal } = dataFolder(await realpath(path));
  const folder = `/proc/${pid}/fd`;
  // Only Linux has this folder, and a file may be closed at any moment.
  const names = await readdir(folder).catch(() => []);
  const files = await Promise.all(
    names.map((name) => readlink(`${folder}/${name}`).catch(() => '')),
  );
  const deleted = files.find((file) => file.startsWith(`${wal}/`) && file.endsWith(' (deleted)'));
  if (deleted === undefined) return null;
  return `The node writes to \`${deleted.replace(/ \(deleted\)$/, '')}\`, which was deleted, so its next start would lack the newest records.`;
}
