/** Reads the archived logs of all nodes: what each has of every group behind the cut of a snapshot. */
import { createHash } from 'node:crypto';
import {
  type ArchivedSegment,
  clockToleranceMs,
  decodeLogManifest,
  type LogManifest,
  logManifestName,
} from '../../backup/log-archive.ts';
import type { SnapshotManifest } from '../../backup/manifest.ts';
import { type NodeTails, TailReader } from '../../backup/replay.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import { parseClusterEpoch } from '../../model/cluster-epoch.ts';
import type { Entry, SnapshotMarker } from '../../model/entry.ts';
import { readRecord } from '../../replication/record.ts';
import { decodeRecord } from '../../wal/record.ts';
import { tryToRead } from '../backup/read-exports.ts';

export type FoundLog = { readonly folder: string; readonly manifest: LogManifest };

export type FoundLogs = {
  readonly logs: readonly FoundLog[];
  /** One sentence for each manifest that cannot be read. The logs of the other nodes may be enough. */
  readonly faults: readonly string[];
};

export type Archive = {
  readonly place: BackupPlace;
  readonly found: FoundLogs;
  /** Other clusters use the location too. */
  readonly isShared: boolean;
};

/** `below`: a folder of the place, with a slash at its end. */
export async function findLogs(place: BackupPlace, below = ''): Promise<FoundLogs> {
  const logs: FoundLog[] = [];
  const faults: string[] = [];
  for (const path of await place.list()) {
    if (!path.startsWith(below) || !`/${path}`.endsWith(`/${logManifestName}`)) continue;
    const bytes = await tryToRead(place, path);
    const manifest = typeof bytes === 'string' ? null : decodeLogManifest(bytes);
    if (manifest === null) faults.push(`\`${path}\` is not the manifest of an archived log`);
    else logs.push({ folder: path.slice(0, -logManifestName.length), manifest });
  }
  return { logs, faults };
}

export function isForeign({ manifest }: FoundLog, clusterId: string | null): boolean {
  return clusterId !== null && (manifest.cluster_id ?? clusterId) !== clusterId;
}

export type ReadTails = {
  readonly tails: readonly NodeTails[];
  /** Of the logs that belong to the snapshot's history. */
  readonly manifests: readonly LogManifest[];
  /** What is missing or damaged in them, one sentence each. */
  readonly faults: readonly string[];
};

/**
 * What the logs of the snapshot's cluster and history have behind its cut, with stamps up to `untilMs`. Where another
 * cluster is in sight, a log that names none counts only if the snapshot has cut it.
 */
export async function readTails(
  { place, found, isShared }: Archive,
  snapshot: SnapshotManifest,
  untilMs: number,
): Promise<ReadTails> {
  const logs = found.logs.filter((log) => !isForeign(log, snapshot.cluster_id));
  const isAlone = !isShared && logs.length === found.logs.length;
  const read: ReadLog[] = [];
  for (const log of logs) {
    if (parseClusterEpoch(log.manifest.cluster_epoch)?.number === snapshot.cluster_epoch)
      read.push(await readLog(place, log, snapshot, untilMs));
  }
  // Two restores may have the same number. The logs that have the snapshot's cut say which of them it belongs to.
  const history = read.find(({ cut }) => cut === 'own')?.manifest.cluster_epoch;
  const own = read.filter(({ cut, manifest }) => {
    if (cut !== 'none') return cut === 'own';
    const isOfCluster = Boolean(manifest.cluster_id) || isAlone;
    return isOfCluster && manifest.cluster_epoch === (history ?? manifest.cluster_epoch);
  });
  return {
    tails: own.flatMap(({ runs }) => runs),
    manifests: own.map(({ manifest }) => manifest),
    faults: [...found.faults, ...own.flatMap(({ faults }) => faults)],
  };
}

type ReadLog = {
  readonly manifest: LogManifest;
  /** What the log has at the position of the cut: the snapshot's own marker, another entry, or nothing. */
  readonly cut: 'own' | 'other' | 'none';
  /** One for each stretch without a gap. What comes before a damaged segment is still good for an earlier moment. */
  readonly runs: readonly NodeTails[];
  readonly faults: readonly string[];
};

async function readLog(
  place: BackupPlace,
  { folder, manifest }: FoundLog,
  snapshot: SnapshotManifest,
  untilMs: number,
): Promise<ReadLog> {
  const cuts = new Map(
    snapshot.groups.map(({ group, epoch, sequence }) => [group, { epoch, sequence }] as const),
  );
  const begins = manifest.segments[0]?.first_ms ?? 0;
  const isPruned = manifest.pruned_to > 0 && begins > snapshot.time.wallMs;
  const runs: NodeTails[] = [];
  const faults: string[] = [];
  let cut: ReadLog['cut'] = 'none';
  let reader = new TailReader(cuts, untilMs);
  const endRun = (throughMs: number): void => {
    runs.push({ node: manifest.node_id, throughMs, isPruned, tails: reader.tails() });
    reader = new TailReader(cuts, untilMs);
  };
  const segments = manifest.segments.filter(
    ({ first_ms, last_ms }) =>
      last_ms >= snapshot.time.wallMs - clockToleranceMs && first_ms <= untilMs + clockToleranceMs,
  );
  for (const [at, segment] of segments.entries()) {
    const before = segments[at - 1];
    if (before !== undefined && before.last + 1 !== segment.first) {
      faults.push(
        `records ${before.last + 1} to ${segment.first - 1} of \`${folder}\` are missing`,
      );
      endRun(before.last_ms);
    }
    const records = await readArchived(place, folder, segment);
    if (typeof records === 'string') {
      faults.push(records);
      endRun(segment.first_ms - 1);
      continue;
    }
    for (const { type, payload } of records) {
      const record = readRecord(type, payload);
      if (record === null || record.kind === 'piece') continue;
      reader.add(record);
      if (record.kind === 'entry' && cut === 'none')
        cut = compareWithCut(snapshot, record.group, record.entry);
    }
  }
  endRun(manifest.through_ms);
  return { manifest, cut, runs, faults };
}

function compareWithCut(
  { snapshot_id, groups }: SnapshotManifest,
  group: string,
  { epoch, sequence, payload }: Entry,
): ReadLog['cut'] {
  const cut = groups.find((candidate) => candidate.group === group);
  if (cut?.sequence !== sequence || cut.epoch !== epoch) return 'none';
  return (payload as Partial<SnapshotMarker> | null)?.snapshot === snapshot_id ? 'own' : 'other';
}

export type LogRecord = {
  readonly sequence: number;
  readonly type: number;
  readonly payload: Uint8Array;
  readonly timestampNs: bigint;
};

/** The records of one archived segment; or a sentence, unless every byte of it is as it was written. */
export async function readArchived(
  place: BackupPlace,
  folder: string,
  { name, sha256, first, last }: ArchivedSegment,
): Promise<readonly LogRecord[] | string> {
  const path = `${folder}${name}`;
  const bytes = await tryToRead(place, path);
  if (typeof bytes === 'string') return bytes;
  if (createHash('sha256').update(bytes).digest('hex') !== sha256)
    return `the checksum of \`${path}\` does not match its manifest`;
  const records = decodeRecords(bytes, first);
  return records.at(-1)?.sequence === last ? records : `\`${path}\` ends before its record ${last}`;
}

/** The records from the beginning of a segment, as far as they are whole and follow each other. */
export function decodeRecords(bytes: Uint8Array, first: number): readonly LogRecord[] {
  const records: LogRecord[] = [];
  for (let offset = 0; offset < bytes.length;) {
    const decoded = decodeRecord(bytes, offset);
    if (decoded.kind !== 'record' || decoded.record.sequence !== first + records.length) break;
    records.push(decoded.record);
    offset += decoded.bytes;
  }
  return records;
}
