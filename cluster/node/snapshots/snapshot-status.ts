/** Derives the status of a snapshot from the reports of the nodes. Pure. */

import { absentOf, decodeManifest, hashOf, type SnapshotManifest } from '../../backup/manifest.ts';
import { compareIds, type NodeId } from '../../model/ids.ts';
import type { SnapshotRun, SnapshotView } from '../../rpc/snapshot-messages.ts';

export type SnapshotStatus = {
  readonly snapshot: string;
  readonly status: 'in_progress' | 'complete' | 'failed';
  readonly reason: string | null;
  /** Unix seconds. */
  readonly timestamp: number;
  readonly description: string | null;
  readonly nodes: readonly NodeId[];
  readonly completed: readonly NodeId[];
  /** Nodes that hold copies and were not alive; empty until the snapshot is complete. */
  readonly absent: readonly NodeId[];
  readonly perNode: readonly {
    readonly node: NodeId;
    readonly status: 'in_progress' | 'complete' | 'missing' | 'unreachable';
  }[];
  readonly manifest: SnapshotManifest | null;
  readonly manifestSha256: string | null;
};

export type SnapshotViews = {
  readonly views: ReadonlyMap<NodeId, readonly SnapshotView[]>;
  readonly unanswered: readonly NodeId[];
};

/**
 * All snapshots that any node knows, newest first. A node that replays its log, or catches up, writes its part again
 * without the manifest. Once the snapshot is pruned, that part looks like a failed one. So parts that nobody can account
 * for are listed only until a later snapshot is complete.
 */
export function allStatuses(reports: SnapshotViews): readonly SnapshotStatus[] {
  const ids = new Set([...reports.views.values()].flat().map(({ snapshot }) => snapshot));
  const statuses = [...ids]
    .map((id) => statusOf(id, reports))
    .filter((status) => status !== null)
    .sort(
      (left, right) =>
        right.timestamp - left.timestamp || compareIds(right.snapshot, left.snapshot),
    );
  const newestComplete = statuses.findIndex(({ status }) => status === 'complete');
  const views = [...reports.views.values()].flat();
  const isAccountedFor = (snapshot: string): boolean =>
    views.some((view) => view.snapshot === snapshot && (view.run ?? view.manifest) !== null);
  return statuses.filter(
    ({ snapshot }, at) => newestComplete < 0 || at < newestComplete || isAccountedFor(snapshot),
  );
}

/** Null if no node knows it, or if it has been pruned. */
export function statusOf(snapshot: string, reports: SnapshotViews): SnapshotStatus | null {
  const views = [...reports.views].flatMap(([node, list]) =>
    list.filter((view) => view.snapshot === snapshot).map((view) => ({ node, view })),
  );
  if (views.length === 0) return null;
  const run = views.find(({ view }) => view.run !== null)?.view.run ?? null;
  // While the coordinator distributes the manifest, some nodes have it and others do not.
  if (run?.status === 'in_progress') return runStatus(snapshot, run);
  const complete = views.find(({ view }) => view.manifest !== null);
  const text = complete?.view.manifest ?? null;
  const manifest = text === null ? null : decodeManifest(Buffer.from(text));
  if (text !== null && manifest !== null) return completeStatus(manifest, text, views, reports);
  // The coordinator remembers its run for longer than the files may exist.
  if (run?.status === 'complete') return null;
  return run === null ? orphanStatus(snapshot, views, reports) : runStatus(snapshot, run);
}

type Viewed = readonly { readonly node: NodeId; readonly view: SnapshotView }[];

function completeStatus(
  manifest: SnapshotManifest,
  text: string,
  views: Viewed,
  { unanswered }: SnapshotViews,
): SnapshotStatus {
  const { nodes } = manifest;
  const perNode = nodes.map((node) => {
    const has = views.some((row) => row.node === node && row.view.manifest === text);
    if (has) return { node, status: 'complete' as const };
    const isSilent = unanswered.includes(node) || !views.some((row) => row.node === node);
    return { node, status: isSilent ? ('unreachable' as const) : ('missing' as const) };
  });
  return {
    snapshot: manifest.snapshot_id,
    status: 'complete',
    reason: null,
    timestamp: manifest.time.wallMs / 1_000,
    description: manifest.description,
    nodes,
    // The snapshot was complete when the manifest was written; `perNode` shows which nodes still have their part.
    completed: nodes,
    absent: absentOf(manifest),
    perNode,
    manifest,
    manifestSha256: hashOf(Buffer.from(text)),
  };
}

function runStatus(snapshot: string, run: SnapshotRun): SnapshotStatus {
  const { status, reason, description, nodes, completed } = run;
  return {
    snapshot,
    status,
    reason,
    timestamp: run.time === null ? momentOf(snapshot) : run.time.wallMs / 1_000,
    description,
    nodes,
    completed,
    absent: [],
    perNode: nodes.map((node) => ({
      node,
      status: completed.includes(node) ? ('complete' as const) : ('in_progress' as const),
    })),
    manifest: null,
    manifestSha256: null,
  };
}

/** There are parts, but no node reports a run: the snapshot's coordinator is away, or was lost in the middle. */
function orphanStatus(
  snapshot: string,
  views: Viewed,
  { unanswered }: SnapshotViews,
): SnapshotStatus {
  const nodes = views.map(({ node }) => node).sort(compareIds);
  const isLost = unanswered.length === 0;
  return {
    snapshot,
    status: isLost ? 'failed' : 'in_progress',
    reason: isLost ? 'the node that made it was lost or restarted before it was complete' : null,
    timestamp: momentOf(snapshot),
    description: null,
    nodes,
    completed: [],
    absent: [],
    perNode: nodes.map((node) => ({ node, status: 'in_progress' as const })),
    manifest: null,
    manifestSha256: null,
  };
}

/** The Unix seconds in a snapshot id. */
function momentOf(snapshot: string): number {
  const [year, month, day, hour, minute, second] = snapshot.split('_').slice(1, 7).map(Number);
  return Date.UTC(year ?? 0, (month ?? 1) - 1, day, hour, minute, second) / 1_000;
}
