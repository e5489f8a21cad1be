/** From a snapshot and the archived logs to what every group has to become; or a sentence that says why not. */
import { findArchivedTime } from '../../backup/histories.ts';
import { clockToleranceMs } from '../../backup/log-archive.ts';
import type { SnapshotManifest } from '../../backup/manifest.ts';
import { planReplay, type ReplayedGroup, type ReplayPlan } from '../../backup/replay.ts';
import { StartError } from '../../errors.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import { type Entry, entryTypes } from '../../model/entry.ts';
import type { ReplicaSet } from '../../model/space.ts';
import { readCopies } from '../../replication/copies.ts';
import { momentText } from '../moment.ts';
import { type Archive, findLogs, readTails } from './read-logs.ts';

/** The groups as the snapshot has them. */
export function groupsAtCut({ groups }: SnapshotManifest): readonly ReplayedGroup[] {
  return groups.map(({ group, epoch, sequence, voters, learners }) => {
    const copies = { voters, learners };
    const position = { epoch, sequence };
    return { group, position, copies, entries: [], copiesAtEnd: copies };
  });
}

export type Replayed = {
  readonly groups: readonly ReplayedGroup[];
  /** What is missing or damaged in the archive. The logs of the other nodes have stood in for it. */
  readonly faults: readonly string[];
};

/** The groups as they were at `untilMs`. Rejects with the times that can be reached. */
export async function groupsUntil(
  snapshot: SnapshotManifest,
  place: BackupPlace,
  untilMs: number,
  isShared = false,
): Promise<Replayed> {
  const archive = { place, found: await findLogs(place), isShared };
  const { plan, faults } = await planFromArchive(snapshot, archive, untilMs);
  if (plan.kind === 'plan') return { groups: plan.groups, faults };
  const damage = faults.length === 0 ? '' : ` In the archive, ${faults.slice(0, 3).join('; ')}.`;
  throw new StartError(`Cannot recover to ${momentText(untilMs)}. ${plan.reason}.${damage}`, {
    hint: hintFor(plan),
  });
}

export type Reach = {
  /** The latest moment that was found to be reachable, Unix milliseconds. Without logs, it is that of the cut. */
  readonly toMs: number;
  /** Why the wanted moment cannot be reached; null if it can, or if none was wanted. */
  readonly problem: string | null;
  /** Later logs were archived, but too many of them are missing or damaged. */
  readonly isBroken: boolean;
  /** The nodes that a restore to the wanted moment gives data to; absent unless logs were replayed up to it. */
  readonly holders?: readonly string[];
  readonly faults: readonly string[];
};

/** Plans the replay as a restore would. `untilMs` null: as far as the logs go. */
export async function measureReach(
  snapshot: SnapshotManifest,
  archive: Archive,
  untilMs: number | null,
): Promise<Reach> {
  const cutMs = snapshot.time.wallMs;
  if (untilMs === cutMs) return { toMs: cutMs, problem: null, isBroken: false, faults: [] };
  const wantedMs = untilMs ?? Number.POSITIVE_INFINITY;
  const { plan, faults, manifests } = await planFromArchive(snapshot, archive, wantedMs);
  if (plan.kind === 'plan') {
    const holders = [...new Set(plan.groups.flatMap(({ copiesAtEnd }) => copiesAtEnd.voters))];
    return { toMs: wantedMs, problem: null, isBroken: false, holders: holders.sort(), faults };
  }
  const toMs = plan.range?.toMs ?? cutMs;
  const statedMs = Math.min(
    ...snapshot.groups.map(({ voters }) => findArchivedTime(manifests, voters)),
  );
  // Nodes archive at different times, so a reach that ends where the archive of one node ends may be a little earlier.
  const endsWithLog = manifests.some(({ through_ms }) => through_ms === toMs);
  const isCutShort = statedMs > toMs + (endsWithLog ? clockToleranceMs : 0);
  // A manifest that cannot be read states no time, so it counts if the other logs do not get past the cut.
  const isBroken = isCutShort || (toMs === cutMs && archive.found.faults.length > 0);
  return { toMs, problem: untilMs === null ? null : plan.reason, isBroken, faults };
}

async function planFromArchive(snapshot: SnapshotManifest, archive: Archive, untilMs: number) {
  const { tails, ...read } = await readTails(archive, snapshot, untilMs);
  const order = { groups: groupsAtCut(snapshot), cutMs: snapshot.time.wallMs, untilMs, copiesOf };
  return { plan: planReplay(order, tails), ...read };
}

function hintFor({ range, isPruned }: Extract<ReplayPlan, { kind: 'refused' }>): string {
  if (isPruned)
    return 'restore this snapshot without `--until`, or start from a newer one (`engram backup list`)';
  return range === null
    ? 'run `engram wal-backup` on every node, including stopped ones, then repeat the restore'
    : `this snapshot can be restored to any time from ${momentText(range.fromMs)} to ${momentText(range.toMs)}; for an earlier time, use an older snapshot; for a later time, run \`engram wal-backup\` on every node`;
}

function copiesOf({ type, payload }: Entry): ReplicaSet | null {
  return type === entryTypes.checkpoint ? readCopies(payload) : null;
}
