/** Finds a snapshot among exports, and reads the states of its groups from whichever export has them undamaged. */
import { type FoundExport, selectAgreeing } from '../../backup/exported.ts';
import type { GroupImage } from '../../backup/image.ts';
import type { SnapshotManifest } from '../../backup/manifest.ts';
import { listClusterIds } from '../../backup/own-cluster.ts';
import { StartError, sentenceOf } from '../../errors.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import type { GroupId } from '../../model/ids.ts';
import { describeClusters, requireOneCluster } from '../backup/own-exports.ts';
import { findExports } from '../backup/read-exports.ts';
import { readStated } from '../backup/read-stated.ts';

export type FoundSnapshot = {
  readonly snapshot: SnapshotManifest;
  readonly exports: readonly FoundExport[];
  /** Other clusters use the location too. */
  readonly isShared: boolean;
};

/** Rejects if there is none, or if exports of that name are of different snapshots. */
export async function findSnapshot(
  place: BackupPlace,
  id: string,
  clusterId: string | null,
): Promise<FoundSnapshot> {
  const { exports } = await findExports(place);
  const named = exports.filter(({ manifest }) => manifest.snapshot.snapshot_id === id);
  const found = requireOneCluster(named, clusterId, place.url);
  if (found.length === 0 && named.length > 0) {
    throw new StartError(
      `\`${id}\` is a backup of cluster ${describeClusters(named)}, expected one of cluster ${clusterId}.`,
      {
        hint: "to replace this node's data with that of the other cluster, name it with `--cluster-id ID`",
      },
    );
  }
  const agreeing = selectAgreeing(found);
  const snapshot = agreeing[0]?.manifest.snapshot;
  if (snapshot === undefined) {
    throw new StartError(`There is no export of \`${id}\` in \`${place.url}\`.`, {
      hint: `list the exports with \`engram backup list --source ${place.url}\``,
    });
  }
  const other = found.find((one) => !agreeing.includes(one));
  if (other === undefined || agreeing.length * 2 > found.length)
    return { snapshot, exports: found, isShared: listClusterIds(exports).length > 1 };
  throw new StartError(
    `Unexpected export in \`${other.folder}\` of \`${place.url}\`: it has the same id \`${id}\`, but belongs to another snapshot.`,
    { hint: 'use a source that has the exports of only one cluster' },
  );
}

/** The state of a group at the cut. All copies have the same bytes there, so any node's export will do. */
export async function readGroup(
  place: BackupPlace,
  { snapshot, exports }: FoundSnapshot,
  group: GroupId,
): Promise<GroupImage> {
  const stated = snapshot.groups.find((row) => row.group === group);
  const faults: string[] = [];
  for (const { folder, manifest } of exports) {
    const file = manifest.files.find((row) => row.group === group);
    if (file === undefined || stated === undefined) continue;
    const path = `${folder}${file.name}`;
    try {
      return await readStated(place, path, stated);
    } catch (thrown) {
      faults.push(sentenceOf(thrown));
    }
  }
  const why = faults.length === 0 ? 'no export contains it' : faults.join('; ');
  throw new StartError(`Cannot read \`${group}\` of \`${snapshot.snapshot_id}\`: ${why}.`, {
    hint: `\`engram backup check --source ${place.url}\` names an older snapshot that can be restored`,
  });
}
