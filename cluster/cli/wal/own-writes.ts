/** Counts the writes after a moment that the data of this node has, whether they are archived or not. */
import { clockToleranceMs } from '../../backup/log-archive.ts';
import type { RestoredRecord } from '../../backup/restored.ts';
import { StartError } from '../../errors.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import type { Disk } from '../../io/disk.ts';
import { parseClusterEpoch } from '../../model/cluster-epoch.ts';
import { dataFolder } from '../../node/disk/data-folder.ts';
import { type Identity, readIdentity } from '../../node/disk/identity.ts';
import { momentText } from '../moment.ts';
import { readRestored } from '../restore/data-root.ts';
import {
  decodeRecords,
  type FoundLog,
  findLogs,
  isForeign,
  type LogRecord,
  readArchived,
} from '../restore/read-logs.ts';
import { listSegments, readSegment } from './segments.ts';
import { type Span, SpanReader, type Stamp, surveyLog } from './survey.ts';

export type OwnWrites = {
  /** False: a part of the span is in no log that could be read, so there may be more. */
  readonly complete: boolean;
  readonly groups: readonly {
    readonly group: string;
    readonly writes: number;
    readonly first_at: string;
    readonly last_at: string;
    /** Only the catalog has these: what each of its commands has changed. */
    readonly changes?: readonly string[];
  }[];
};

type Counted = {
  readonly isComplete: boolean;
  readonly writes: ReadonlyMap<string, readonly Stamp[]>;
};

type Sources = {
  readonly disk: Disk;
  readonly root: string;
  readonly place: BackupPlace;
  readonly logs: readonly FoundLog[];
};

export async function countOwnWrites(
  disk: Disk,
  root: string,
  place: BackupPlace,
  span: Span,
): Promise<OwnWrites> {
  const identity = await readIdentity(disk, root);
  if (identity === null) return { complete: false, groups: [] };
  const logs = (await findLogs(place)).logs.filter((log) => !isForeign(log, identity.clusterId));
  const sources = { disk, root, place, logs };
  const parts = [
    await countInherited(sources, await readRestored(disk, root), span),
    await countLogged(sources, identity, span),
  ];
  const names = [...new Set(parts.flatMap(({ writes }) => [...writes.keys()]))].sort();
  const groups = names.flatMap((group) => {
    const stamps = parts.flatMap(({ writes }) => writes.get(group) ?? []);
    const [first, last] = [stamps[0], stamps.at(-1)];
    if (first === undefined || last === undefined) return [];
    const times = { first_at: momentText(first.wallMs), last_at: momentText(last.wallMs) };
    const changes = stamps.flatMap(({ change }) => change ?? []);
    return [{ group, writes: stamps.length, ...times, ...(changes.length > 0 && { changes }) }];
  });
  return { complete: parts.every(({ isComplete }) => isComplete), groups };
}

/** What a restore has put into the data is not in this node's log, but in the archived logs of the history before. */
async function countInherited(
  { place, logs }: Sources,
  restored: RestoredRecord | null,
  { fromMs, toMs }: Span,
): Promise<Counted> {
  const writes = new Map<string, readonly Stamp[]>();
  const momentMs = restored?.until_ms ?? restored?.snapshot.time.wallMs ?? 0;
  if (restored === null || momentMs <= (fromMs ?? 0)) return { isComplete: true, writes };
  let isComplete = false;
  const earlier = logs.filter(
    ({ manifest }) =>
      parseClusterEpoch(manifest.cluster_epoch)?.number === restored.snapshot.cluster_epoch,
  );
  for (const log of earlier) {
    const { segments, through_ms } = log.manifest;
    const { reader, gaps } = await surveyLog(place, log, {
      fromMs,
      toMs: Math.min(toMs, momentMs),
    });
    const beginsMs = segments[0]?.first_ms ?? Number.POSITIVE_INFINITY;
    isComplete ||= gaps === 0 && beginsMs <= (fromMs ?? 0) && through_ms >= momentMs;
    for (const [group, stamps] of reader.writes())
      if (stamps.length > (writes.get(group)?.length ?? 0)) writes.set(group, stamps);
  }
  return { isComplete, writes };
}

async function countLogged(sources: Sources, identity: Identity, span: Span): Promise<Counted> {
  const reader = new SpanReader(span);
  let next = 1;
  let isComplete = true;
  for await (const records of readOwnLog(sources, identity, span)) {
    const [first] = records;
    if (first === undefined) continue;
    // Records that are missing before this segment do not matter if they are older than the span.
    if (first.sequence !== next && Number(first.timestampNs / 1_000_000n) > (span.fromMs ?? 0))
      isComplete = false;
    for (const record of records) reader.add(record);
    next = first.sequence + records.length;
  }
  return { isComplete: isComplete && !reader.hasInstall, writes: reader.writes() };
}

/** The log segment by segment: from the archive as far as the node no longer has it, and then from its own disk. */
async function* readOwnLog(
  { disk, root, place, logs }: Sources,
  { logId }: Identity,
  { fromMs }: Span,
): AsyncGenerator<readonly LogRecord[]> {
  const folder = dataFolder(root);
  const local = await listSegments(disk, folder);
  const log = logs.find(({ manifest }) => manifest.log_id === logId);
  for (const segment of log?.manifest.segments ?? []) {
    const isLocal = segment.first >= (local[0]?.first ?? Number.POSITIVE_INFINITY);
    if (isLocal || segment.last_ms < (fromMs ?? 0) - clockToleranceMs) continue;
    const records = await readArchived(place, log?.folder ?? '', segment);
    if (typeof records !== 'string') yield records;
  }
  for (const segment of local) {
    const read = await readSegment(disk, folder, segment).catch((thrown: unknown) => {
      if (thrown instanceof StartError) return null;
      throw thrown;
    });
    if (read !== null) yield decodeRecords(read.bytes, segment.first);
  }
}
