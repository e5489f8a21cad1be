// What a restore and a revert observe, on hosts and on pods.

export type RestoreRequest = {
  readonly source: string;
  /** The moment to restore to, or that of the restore to take back, in Unix milliseconds. */
  readonly targetMs: number;
  /** That moment as the operator has written it. */
  readonly written?: string;
  /** As the operator has given them. Pages pass `none`. */
  readonly without: readonly string[];
  /** The id that the operator has pinned. */
  readonly clusterId?: string | undefined;
};

/** A restore, as a node's data directory records it. */
export type Restore = {
  readonly epoch: number;
  /** The time that it went back to: that of `--until`, or else that of the snapshot. */
  readonly momentMs: number;
  readonly snapshot: string;
  /** All nodes that held copies when the snapshot was taken. */
  readonly nodes: readonly string[];
  readonly previousEpoch: number;
  /** The data from before it. `none`: the node had none. `gone`: somebody has removed its folder. */
  readonly earlierData: 'kept' | 'none' | 'gone';
};

export type NodeData = {
  readonly node: string;
  /** The service is not stopped. */
  readonly isRunning: boolean;
  /** Undefined for a node without data. */
  readonly clusterId: string | undefined;
  readonly epoch: number;
  /** The whole cluster epoch, such as `0` or `1-9f3a21bc`. Nodes work together only if theirs are equal. */
  readonly history: string;
  /** A node has run on this data. */
  readonly hasStarted: boolean;
  /** A restore or a revert has moved the data directory aside, and not yet put the other one in its place. */
  readonly isSwapping: boolean;
  /** The restore that the data comes from, then the one that the data before it came from, and so on. */
  readonly restores: readonly Restore[];
  /** The restores that were taken back, as far as their folders are still there. */
  readonly reverted: readonly Restore[];
};

export type ChosenSnapshot = {
  readonly snapshot: string;
  readonly cutMs: number;
  readonly clusterId: string | undefined;
  readonly epoch: number;
  /** False if it was taken before the cluster's last restore. */
  readonly isPresent: boolean;
  /** The nodes that have a part of it, and those of them whose export is missing. */
  readonly nodes: readonly string[];
  readonly missingNodes: readonly string[];
  /** The nodes that held copies at the wanted moment. */
  readonly holders: readonly string[];
  /** How far the archived logs were found to reach. It is `cutMs` without any. */
  readonly reachMs: number;
  /** Later logs were archived, but too many of them are missing or damaged. */
  readonly areLogsBroken: boolean;
  /** Why the wanted moment cannot be reached. */
  readonly problem: string | undefined;
};

/** What can be restored, as `engram backup check` on one node has found it. */
export type BackupAnswer = {
  readonly chosen: ChosenSnapshot | undefined;
  /** The newer snapshots that cannot be restored. */
  readonly passedOver: readonly { readonly snapshot: string; readonly reason: string }[];
  /** Missing or damaged files of the chosen snapshot and its logs. */
  readonly faults: readonly string[];
  /** The highest cluster epoch of any export or archived log. */
  readonly highestEpoch: number;
};

/** A restore that was tried on a node without changing anything, and has failed. */
export type FailedTrial = {
  readonly node: string;
  readonly lines: readonly string[];
  readonly hint: string | undefined;
};

export type GroupWrites = {
  readonly group: string;
  readonly writes: number;
  readonly firstAt: string;
  readonly lastAt: string;
  /** What the commands of the catalog have changed, if the node could read its own log. */
  readonly changes?: readonly string[];
};

/** The writes after the moment that one node has. */
export type WriteCount = {
  readonly node: string;
  readonly groups: readonly GroupWrites[];
  /** Why there may be more. */
  readonly gap?: string;
};

export type Hosts = {
  readonly nowMs: number;
  /** All nodes of the cluster, including those that are left out. */
  readonly members: readonly string[];
  /** The nodes that are not left out, as far as they could be read. */
  readonly hosts: readonly NodeData[];
  readonly unreachable: readonly { readonly node: string; readonly reason: string }[];
  /** The nodes that are left out, and yet run. */
  readonly runningLeftOut: readonly string[];
};

/** What is measured afterward on each node. */
export type NodeOutcome = {
  readonly node: string;
  /** The cluster epoch in which the node runs. Undefined if it does not answer. */
  readonly runsIn: string | undefined;
  readonly data: NodeData | undefined;
};

export function formatMoment(ms: number): string {
  return new Date(ms).toISOString();
}
