/** Which snapshots still need a node's log: those that were exported, and those that may be exported yet. */
import type { OwnHistory } from '../../backup/histories.ts';
import { decodeManifest, manifestName, type SnapshotManifest } from '../../backup/manifest.ts';
import { selectCluster } from '../../backup/own-cluster.ts';
import { isBeforeUpgrade } from '../../backup/way-back.ts';
import { StartError } from '../../errors.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import type { Disk } from '../../io/disk.ts';
import { openPlace, type PlaceAddress } from '../backup/place.ts';
import { findExports } from '../backup/read-exports.ts';
import { Backups } from '../backup/restorable.ts';

/**
 * A complete snapshot of the node's own folder counts for so long after its cut, milliseconds: one that was not
 * exported within a day never will be. Without an end the log would stay for snapshots that are not needed.
 */
export const exportWithinMs = 24 * 3_600_000;

/**
 * The export from before the last upgrade is never pruned, so it would keep the log for ever. After this time it can
 * only be restored to its own moment, milliseconds.
 */
const upgradeLogMs = 30 * 24 * 3_600_000;

export type OwnSnapshots = {
  readonly disk: Disk;
  readonly clusterId: string | null;
  readonly history: OwnHistory | null;
  /** Whether a snapshot of this moment needs all of the archived log. */
  readonly isNeeded: (cutMs: number) => boolean;
  /** Folder of the node with one folder per snapshot. */
  readonly snapshots: string;
  /** Unix milliseconds. */
  readonly wallMs: number;
};

/** How much of the log has to stay. */
export type Needed =
  /** What a recovery from the oldest snapshot needs, which was cut then, Unix milliseconds. */
  | { readonly kind: 'from'; readonly cutMs: number }
  /** All: pruning was not asked for, or these places have no snapshot that can be restored. */
  | { readonly kind: 'all'; readonly withoutSnapshots: readonly string[] };

/**
 * Looks at all snapshots in all `places`. One without any keeps the whole log: it may be a share that is not mounted,
 * or a place where the first snapshot is still to come.
 */
export async function neededCut(
  places: readonly PlaceAddress[],
  own: OwnSnapshots,
): Promise<Needed> {
  const cuts: number[] = [];
  const opened = [];
  for (const address of places) {
    const place = await openPlace(address);
    const backups = await openBackups(place, own);
    opened.push({ url: place.url, backups });
    cuts.push(...listNeedingCuts(backups, own.wallMs));
  }
  const recent = (await listOwnSnapshots(own.disk, own.snapshots))
    .map(({ time }) => time.wallMs)
    .filter((cutMs) => cutMs > own.wallMs - exportWithinMs);
  const cutMs = Math.min(...cuts, ...recent);
  const withoutSnapshots: string[] = [];
  for (const { url, backups } of opened) {
    // Reading an export takes long, so it is only done before something is removed.
    const served = backups.snapshots.filter((one) => one.cutMs >= cutMs);
    const found = own.isNeeded(cutMs) ? backups.snapshots : await backups.findNewest(1, served);
    if (found.length === 0) withoutSnapshots.push(url);
  }
  if (cuts.length === 0 || withoutSnapshots.length > 0) return { kind: 'all', withoutSnapshots };
  return { kind: 'from', cutMs };
}

/** An export that is damaged keeps its log too, because a copy of its files may turn up. */
function listNeedingCuts({ snapshots }: Backups, wallMs: number): readonly number[] {
  const wayBack = snapshots.find(({ manifest }) => isBeforeUpgrade(manifest.description));
  const needing = snapshots.filter((one) => one !== wayBack || one.cutMs > wallMs - upgradeLogMs);
  return needing.flatMap(({ exports }) =>
    exports.map(({ manifest }) => manifest.snapshot.time.wallMs),
  );
}

async function openBackups(
  place: BackupPlace,
  { clusterId, history }: OwnSnapshots,
): Promise<Backups> {
  const { exports, unreadable } = await findExports(place);
  const [damaged] = unreadable;
  if (damaged !== undefined) {
    throw new StartError(
      `Unexpected content of \`${damaged}\` in \`${place.url}\`, expected the manifest of an export: this export may be the oldest, so nothing was removed.`,
      {
        hint: 'the log was copied; run `engram backup verify` to see what is wrong with the export',
      },
    );
  }
  return await Backups.open(place, selectCluster(exports, clusterId) ?? [], history);
}

/** The complete snapshots in the node's own folder. */
export async function listOwnSnapshots(
  disk: Disk,
  snapshots: string,
): Promise<readonly SnapshotManifest[]> {
  const manifests: SnapshotManifest[] = [];
  for (const name of await disk.list(snapshots)) {
    const path = `${snapshots}/${name}/${manifestName}`;
    if ((await disk.size(path)) === null) continue;
    const manifest = decodeManifest(await disk.read(path));
    if (manifest !== null) manifests.push(manifest);
  }
  return manifests;
}
