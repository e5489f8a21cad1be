/** Reads the archived logs of all nodes: what each has of every group behind the cut of a snapshot. */
import { createHash } from 'node:crypto';
import {
  type ArchivedSegment,
  clockToleranceMs,
  decodeLogManifest,
  gapsIn,
  type LogManifest,
  logManifestName,
} from '../../backup/log-archive.ts';
import type { SnapshotManifest } from '../../backup/manifest.ts';
import { type NodeTails, TailReader } from '../../backup/replay.ts';
import { StartError } from '../../errors.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import { parseClusterEpoch } from '../../model/cluster-epoch.ts';
import type { Entry, SnapshotMarker } from '../../model/entry.ts';
import { readRecord } from '../../replication/record.ts';
import { decodeRecord } from '../../wal/record.ts';
import { readAll } from '../backup/read-exports.ts';

export type FoundLog = { readonly folder: string; readonly manifest: LogManifest };

/** All logs of a place; fails on a manifest that cannot be read, because it may be the one that matters. */
export async function findLogs(place: BackupPlace): Promise<readonly FoundLog[]> {
  const logs: FoundLog[] = [];
  for (const path of await place.list()) {
    if (path !== logManifestName && !path.endsWith(`/${logManifestName}`)) continue;
    const manifest = decodeLogManifest(await readAll(place, path));
    if (manifest === null) {
      throw new StartError(
        `Unexpected content of \`${path}\` in \`${place.url}\`, expected the manifest of an archived log.`,
      );
    }
    logs.push({ folder: path.slice(0, -logManifestName.length), manifest });
  }
  return logs;
}

export function isForeign({ manifest }: FoundLog, clusterId: string | null): boolean {
  return clusterId !== null && (manifest.cluster_id ?? clusterId) !== clusterId;
}

/**
 * What the logs of the snapshot's cluster and epoch have behind its cut, with stamps up to `untilMs`. Where another
 * cluster is in sight, a log that names none counts only if the snapshot has cut it.
 */
export async function readTails(
  place: BackupPlace,
  snapshot: SnapshotManifest,
  untilMs: number,
  isShared: boolean,
): Promise<readonly NodeTails[]> {
  const cuts = new Map(
    snapshot.groups.map(({ group, epoch, sequence }) => [group, { epoch, sequence }] as const),
  );
  const tails: NodeTails[] = [];
  const all = await findLogs(place);
  const logs = all.filter((log) => !isForeign(log, snapshot.cluster_id));
  for (const { folder, manifest } of logs) {
    let isOwn = Boolean(manifest.cluster_id) || !(isShared || logs.length < all.length);
    const epoch = parseClusterEpoch(manifest.cluster_epoch);
    if (epoch?.number !== snapshot.cluster_epoch) continue;
    const reader = new TailReader(cuts, untilMs);
    const segments = manifest.segments.filter(
      ({ first_ms, last_ms }) =>
        last_ms >= snapshot.time.wallMs - clockToleranceMs &&
        first_ms <= untilMs + clockToleranceMs,
    );
    const gaps = new Set(gapsIn(segments).map(({ before }) => before));
    for (const segment of segments) {
      if (gaps.has(segment.first)) reader.gap();
      for await (const { type, payload } of readArchived(place, folder, segment)) {
        const record = readRecord(type, payload);
        if (record !== null && record.kind !== 'piece') reader.add(record);
        isOwn ||= record?.kind === 'entry' && isCutOf(snapshot, record.group, record.entry);
      }
    }
    if (!isOwn) continue;
    const { node_id: node, through_ms: throughMs } = manifest;
    const begins = manifest.segments[0]?.first_ms ?? 0;
    const isPruned = manifest.pruned_to > 0 && begins > snapshot.time.wallMs;
    tails.push({ node, throughMs, isPruned, tails: reader.tails() });
  }
  return tails;
}

function isCutOf({ snapshot_id, groups }: SnapshotManifest, group: string, entry: Entry): boolean {
  return (
    (entry.payload as Partial<SnapshotMarker> | null)?.snapshot === snapshot_id &&
    groups.some((cut) => cut.group === group && cut.sequence === entry.sequence)
  );
}

type ArchivedRecord = {
  readonly sequence: number;
  readonly type: number;
  readonly payload: Uint8Array;
};

/** The records of one archived segment; fails unless every byte of it is as it was written. */
export async function* readArchived(
  place: BackupPlace,
  folder: string,
  { name, sha256, first, last }: ArchivedSegment,
): AsyncGenerator<ArchivedRecord> {
  const path = `${folder}${name}`;
  const bytes = await readAll(place, path);
  if (createHash('sha256').update(bytes).digest('hex') !== sha256) {
    throw new StartError(
      `The checksum of \`${path}\` in \`${place.url}\` does not match its manifest.`,
      {
        hint: 'restore to an earlier time, or remove this folder from the archive to use the logs of the other nodes',
      },
    );
  }
  let expected = first;
  for (let offset = 0; offset < bytes.length; expected += 1) {
    const decoded = decodeRecord(bytes, offset);
    if (decoded.kind !== 'record' || decoded.record.sequence !== expected) {
      throw new StartError(`\`${path}\` in \`${place.url}\` is damaged at byte ${offset}.`);
    }
    offset += decoded.bytes;
    yield decoded.record;
  }
  if (expected === last + 1) return;
  throw new StartError(`\`${path}\` in \`${place.url}\` ends before its record ${last}.`);
}
