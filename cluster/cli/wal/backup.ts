/** `engram wal-backup`: copies what the archive does not have yet, then says so in its manifest. */
import {
  type Archived,
  type ArchivedSegment,
  encodeLogManifest,
  gapsIn,
  type LocalSegment,
  type LogGap,
  type LogManifest,
  logManifestName,
  missingSegments,
  withoutUnneeded,
} from '../../backup/log-archive.ts';
import { StartError } from '../../errors.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import type { Disk } from '../../io/disk.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { clusterEpochText } from '../../model/cluster-epoch.ts';
import { dataFolder } from '../../node/disk/data-folder.ts';
import { readIdentity } from '../../node/disk/identity.ts';
import type { BackupEdges, BackupOutput } from '../backup/edges.ts';
import { readOwnHistory } from '../backup/own-exports.ts';
import { openPlace } from '../backup/place.ts';
import { momentText } from '../moment.ts';
import { loadConfigToRead } from '../node-config.ts';
import type { WalBackupWork } from './arguments.ts';
import { listOwnSnapshots, neededCut } from './needed-cut.ts';
import { inspectArchive } from './repair.ts';
import { listSegments, readSegment } from './segments.ts';

export async function runWalBackup(work: WalBackupWork, edges: BackupEdges): Promise<BackupOutput> {
  const { env, wallMs } = edges;
  const { root, snapshots } = await placesOf(work, env);
  const disk = createSystemDisk();
  const place = await openPlace(work.to);
  const identity = await readIdentity(disk, root);
  if (identity === null || identity.logId === null) {
    throw new StartError(
      `\`${root}\` has no log with an id, expected the data directory of a node.`,
      {
        hint: 'start the node once with this version, or pass its data directory with `--data-dir`',
      },
    );
  }
  const { nodeId: node_id, logId: log_id } = identity;
  const folder = `${node_id}/${log_id}/`;
  const local = await listSegments(disk, dataFolder(root));
  const {
    archived: there,
    broken,
    isRebuilt,
  } = await inspectArchive(place, folder, { local, wallMs });
  // What is written from now on may be in it or not; what was written before is.
  const manifest = { node_id, log_id, through_ms: wallMs } as const;
  const copied = await copyNew(there, broken, { disk, place, root, folder, local });
  const all = { segments: [...copied.segments], pruned_to: there.pruned_to };
  const write = async (archived: Archived): Promise<void> =>
    await writeManifest(place, folder, {
      format: 'engram-wal-archive',
      version: 1,
      ...manifest,
      cluster_id: identity.clusterId,
      cluster_epoch: clusterEpochText(identity.clusterEpoch),
      pruned_to: archived.pruned_to,
      segments: [...archived.segments],
    });
  await write(all);
  for (const name of copied.replaced) await place.remove(`${folder}${name}`);
  const needed = await neededCut(work.pruneFor, {
    disk,
    snapshots,
    wallMs,
    clusterId: identity.clusterId,
    history: await readOwnHistory(disk, root),
    isNeeded: (cutMs) => withoutUnneeded(all, cutMs).segments.length === all.segments.length,
  });
  const after = needed.kind === 'from' ? withoutUnneeded(all, needed.cutMs) : all;
  const pruned = all.segments.filter((segment) => !after.segments.includes(segment));
  if (pruned.length > 0) {
    // First the manifest: files that a crash leaves behind do no harm, files that are missing would.
    await write(after);
    for (const { name } of pruned) await place.remove(`${folder}${name}`);
  }
  const { written } = copied;
  const unused = needed.kind === 'all' ? needed.withoutSnapshots : [];
  const lost = broken.filter((segment) => after.segments.includes(segment));
  const cuts = (await listOwnSnapshots(disk, snapshots)).map(({ time }) => time.wallMs);
  const damage = {
    repaired: broken.filter((segment) => !all.segments.includes(segment)).length,
    lost,
    isLossCovered: lost.every(({ last_ms }) => cuts.some((cutMs) => cutMs > last_ms)),
    isRebuilt,
  };
  const done = { there, after, written, pruned, unused, folder, throughMs: wallMs };
  return report(work, place, { ...done, ...damage });
}

type Copying = {
  readonly disk: Disk;
  readonly place: BackupPlace;
  readonly root: string;
  readonly folder: string;
  readonly local: readonly LocalSegment[];
};

type Copied = {
  /** All that belong to the archive now, by rising record. */
  readonly segments: readonly ArchivedSegment[];
  readonly written: readonly ArchivedSegment[];
  /** Names of files that longer ones have taken the place of. */
  readonly replaced: readonly string[];
};

/**
 * A folder that is named has its snapshots where a node without a configuration puts them; only pruning asks for them.
 */
async function placesOf(
  { dataDir, config: path }: WalBackupWork,
  env: BackupEdges['env'],
): Promise<{ readonly root: string; readonly snapshots: string }> {
  if (dataDir !== null) return { root: dataDir, snapshots: `${dataDir}/snapshots` };
  const { dataRoot, storage } = await loadConfigToRead(path, env, (config) => config.dataRoot);
  return { root: dataRoot, snapshots: storage.snapshots };
}

async function copyNew(
  archived: Archived,
  broken: readonly ArchivedSegment[],
  { disk, place, root, folder, local }: Copying,
): Promise<Copied> {
  const good = archived.segments.filter((segment) => !broken.includes(segment));
  const segments = new Map(archived.segments.map((segment) => [segment.first, segment]));
  const written: ArchivedSegment[] = [];
  const replaced: string[] = [];
  for (const wanted of missingSegments({ ...archived, segments: good }, local)) {
    const read = await readSegment(disk, dataFolder(root), wanted);
    const there = segments.get(wanted.first);
    if (read === null) continue;
    const { entry, bytes } = read;
    if (good.some(({ sha256 }) => sha256 === entry.sha256)) continue;
    await place.write(`${folder}${entry.name}`, once(bytes));
    segments.set(entry.first, entry);
    written.push(entry);
    if (there !== undefined && there.name !== entry.name) replaced.push(there.name);
  }
  const sorted = [...segments.values()].sort((left, right) => left.first - right.first);
  return { segments: sorted, written, replaced };
}

async function writeManifest(
  place: BackupPlace,
  folder: string,
  manifest: LogManifest,
): Promise<void> {
  await place.write(`${folder}${logManifestName}`, once(encodeLogManifest(manifest)));
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

type Done = {
  readonly there: Archived;
  readonly after: Archived;
  readonly written: readonly ArchivedSegment[];
  readonly pruned: readonly ArchivedSegment[];
  /** Places of `--prune-for` without a snapshot that can be restored, because of which all of the log stays. */
  readonly unused: readonly string[];
  readonly folder: string;
  readonly throughMs: number;
  /** How many segments were missing or damaged in the archive, and were copied again. */
  readonly repaired: number;
  /** Those that the node no longer has. */
  readonly lost: readonly ArchivedSegment[];
  /** A snapshot is newer than all of those, so that a restore to a later moment does not need them. */
  readonly isLossCovered: boolean;
  readonly isRebuilt: boolean;
};

/** A new gap is a failure once, so that the monitoring of the job reports it; then a snapshot ends it. */
function report(
  { json }: WalBackupWork,
  place: BackupPlace,
  { there, after, written, pruned, unused, folder, throughMs, ...damage }: Done,
): BackupOutput {
  const known = gapsIn(there.segments);
  const gaps = gapsIn(after.segments);
  const isNew = ({ after }: LogGap): boolean => known.every((gap) => gap.after !== after);
  const ok = !gaps.some(isNew) && damage.isLossCovered;
  const lost = damage.lost.map(({ name }) => name);
  const bytes = written.reduce((sum, segment) => sum + segment.bytes, 0);
  const last = after.segments.at(-1)?.last ?? 0;
  const archive = `${place.url}/${folder}`;
  if (json) {
    const counts = {
      segments: after.segments.length,
      copied: written.length,
      bytes,
      pruned: pruned.length,
      repaired: damage.repaired,
    };
    const about = { ok, archive, ...counts, last_record: last, through: momentText(throughMs) };
    const without = { without_snapshots: unused };
    return { ok, text: `${JSON.stringify({ ...about, ...without, gaps, lost }, null, 2)}\n` };
  }
  const lines = [
    `copied ${written.length} segments (${bytes} bytes) to ${archive}, ${lost.length === 0 ? 'complete' : 'up'} to record ${last}, ${momentText(throughMs)}`,
    ...(pruned.length === 0
      ? []
      : [
          `removed ${pruned.length} segments that no snapshot needs, up to record ${after.pruned_to}`,
        ]),
    ...(damage.isRebuilt ? ['the manifest was missing or damaged, and was written again'] : []),
    ...(damage.repaired === 0
      ? []
      : [`${damage.repaired} segments were missing or damaged there, and were copied again`]),
    ...lost.map(
      (name) =>
        `${name} is missing or damaged there, and cannot be copied again, because the node no longer has it${damage.isLossCovered ? '' : ': take a new backup'}`,
    ),
    ...unused.map((url) => `removed nothing: there is no snapshot in ${url} that can be restored`),
    ...gaps.map(
      ({ after, before: next }) =>
        `records ${after + 1} to ${next - 1} were removed before they were copied: take a new snapshot, and raise \`backup.wal_archive_keep\``,
    ),
  ];
  return { ok, text: `${lines.join('\n')}\n` };
}
