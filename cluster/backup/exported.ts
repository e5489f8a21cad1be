/** Exports seen together: which snapshots they belong to, and what their manifests say is there. Pure. */
import type { ExportManifest } from './export-manifest.ts';
import { holdersOf, type SnapshotManifest } from './manifest.ts';

/** An export and the folder that it is in, relative to where was looked; `''` is that place itself. */
export type FoundExport = { readonly folder: string; readonly manifest: ExportManifest };

export type ExportedSnapshot = {
  readonly snapshot: string;
  /** Hybrid time of the cut, Unix milliseconds. */
  readonly cutMs: number;
  readonly clusterEpoch: number;
  readonly manifest: SnapshotManifest;
  /** Its exports have different manifests, and none of these has a majority. */
  readonly isDisputed: boolean;
  readonly exports: readonly FoundExport[];
  /** Groups of which no copy is here. Whether the other files are good is not known here. */
  readonly missingGroups: readonly string[];
  /** Nodes that hold files of it and have not exported them. */
  readonly missingNodes: readonly string[];
};

/** By snapshot, newest first. Cuts decide the order, not the moments of the exports. */
export function bySnapshot(found: readonly FoundExport[]): readonly ExportedSnapshot[] {
  const groups = Map.groupBy(found, ({ manifest }) => keyOf(manifest));
  return [...groups.values()]
    .map(describe)
    .sort((left, right) => right.cutMs - left.cutMs || (left.snapshot < right.snapshot ? 1 : -1));
}

/** Exports of different clusters may carry the same id. */
function keyOf({ snapshot }: ExportManifest): string {
  return `${snapshot.snapshot_id} ${snapshot.cluster_id} ${snapshot.cluster_epoch}`;
}

/** The exports that have the most common manifest of the snapshot. A damaged manifest may still be valid JSON. */
export function selectAgreeing(exports: readonly FoundExport[]): readonly FoundExport[] {
  const versions = Map.groupBy(exports, ({ manifest }) => JSON.stringify(manifest.snapshot));
  return [...versions.values()].sort((left, right) => right.length - left.length)[0] ?? [];
}

function describe(exports: readonly FoundExport[]): ExportedSnapshot {
  const manifests = selectAgreeing(exports).map(({ manifest }) => manifest);
  const snapshot = manifests[0]?.snapshot;
  if (snapshot === undefined) throw new Error('Expected at least one export.');
  const here = new Set(manifests.flatMap(({ files }) => files.map(({ group }) => group)));
  const nodes = new Set(manifests.map(({ node_id }) => node_id));
  const holders = new Set(snapshot.groups.flatMap((group) => holdersOf(snapshot, group)));
  return {
    snapshot: snapshot.snapshot_id,
    cutMs: snapshot.time.wallMs,
    clusterEpoch: snapshot.cluster_epoch,
    manifest: snapshot,
    isDisputed: manifests.length * 2 <= exports.length,
    exports,
    missingGroups: snapshot.groups.map(({ group }) => group).filter((group) => !here.has(group)),
    missingNodes: [...holders].filter((node) => !nodes.has(node)).sort(),
  };
}
