/**
 * Which history a snapshot belongs to. Pure.
 *
 * Every restore begins a new history, with a higher cluster epoch. A revert returns to a lower one. So a history is
 * abandoned if another one, whose number is not higher, was in use after it.
 */
import { type ClusterEpoch, clusterEpochText, parseClusterEpoch } from '../model/cluster-epoch.ts';
import { majorityOf } from '../model/space.ts';
import type { LogManifest } from './log-archive.ts';
import type { SnapshotManifest } from './manifest.ts';

/** The history that the data of a host is in. */
export type OwnHistory = {
  readonly epoch: ClusterEpoch;
  /** When the restore began it, Unix milliseconds; null if this host was not restored itself. */
  readonly sinceMs: number | null;
};

/** `earlier`: the cluster was in this history until a restore replaced it, so its moments can still be chosen. */
export type Standing = 'present' | 'earlier' | 'abandoned';

type History = {
  readonly text: string;
  readonly number: number;
  readonly logs: readonly LogManifest[];
  readonly snapshots: SnapshotManifest[];
};

/** Without `own`, as on a host that has lost its data, the history that was in use last is the present one. */
export function judgeStandings(
  snapshots: readonly SnapshotManifest[],
  logs: readonly LogManifest[],
  own: OwnHistory | null,
): ReadonlyMap<SnapshotManifest, Standing> {
  const histories = listHistories(snapshots, logs, own);
  const ownText = own && clusterEpochText(own.epoch);
  const uses = histories.map((history) => ({
    history,
    lastMs: history.text === ownText ? Number.POSITIVE_INFINITY : findLastUse(history),
  }));
  const standings = new Map<SnapshotManifest, Standing>();
  for (const { history, lastMs } of uses) {
    const later = uses.filter((use) => use.lastMs > lastMs);
    let standing: Standing = later.length === 0 ? 'present' : 'earlier';
    if (later.some((use) => use.history.number <= history.number)) standing = 'abandoned';
    for (const snapshot of history.snapshots)
      standings.set(snapshot, precedes(snapshot, own) ? 'abandoned' : standing);
  }
  return standings;
}

/** A snapshot has only the number of its epoch, and a restore after a revert may have used that number again. */
function precedes({ cluster_epoch, time }: SnapshotManifest, own: OwnHistory | null): boolean {
  return cluster_epoch === own?.epoch.number && time.wallMs < (own.sinceMs ?? 0);
}

function listHistories(
  snapshots: readonly SnapshotManifest[],
  logs: readonly LogManifest[],
  own: OwnHistory | null,
): readonly History[] {
  // A restored node that has never run has a log without records, which says nothing about the cluster.
  const used = logs.filter(({ segments }) => segments.length > 0);
  const byText = Map.groupBy(used, ({ cluster_epoch }) => cluster_epoch);
  const ownText = own && clusterEpochText(own.epoch);
  if (ownText !== null && !byText.has(ownText)) byText.set(ownText, []);
  const histories: History[] = [...byText].map(([text, itsLogs]) => ({
    text,
    number: parseClusterEpoch(text)?.number ?? 0,
    logs: itsLogs,
    snapshots: [],
  }));
  const findStart = ({ text, logs: itsLogs }: History): number =>
    (text === ownText ? own?.sinceMs : null) ??
    Math.min(Number.MAX_SAFE_INTEGER, ...itsLogs.map(({ segments }) => segments[0]?.first_ms ?? 0));
  histories.sort((left, right) => findStart(left) - findStart(right));
  for (const snapshot of snapshots) {
    const number = snapshot.cluster_epoch;
    const candidates = histories.filter((history) => history.number === number);
    const begun = candidates.findLast((history) => findStart(history) <= snapshot.time.wallMs);
    const history = begun ?? candidates[0];
    if (history !== undefined) history.snapshots.push(snapshot);
    else histories.push({ text: `${number}`, number, logs: [], snapshots: [snapshot] });
  }
  return histories;
}

/** A node that was left out of a restore goes on archiving its old log, so only a majority of the nodes counts. */
function findLastUse({ logs, snapshots }: History): number {
  const [newest] = snapshots.toSorted((left, right) => right.time.wallMs - left.time.wallMs);
  const nodes = newest?.nodes ?? [...new Set(logs.map(({ node_id }) => node_id))];
  return Math.max(newest?.time.wallMs ?? 0, findArchivedTime(logs, nodes));
}

/** The moment up to which a majority of these nodes has archived its log, as the manifests state it; 0 for none. */
export function findArchivedTime(logs: readonly LogManifest[], nodes: readonly string[]): number {
  const times = nodes.map((node) =>
    Math.max(0, ...logs.filter(({ node_id }) => node_id === node).map((log) => log.through_ms)),
  );
  return times.sort((left, right) => right - left)[majorityOf(nodes.length) - 1] ?? 0;
}
