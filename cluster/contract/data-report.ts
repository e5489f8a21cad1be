/** What `engram data --inspect --json` says about a data directory. Times are Unix milliseconds. */

/** An epoch and a sequence together name one entry of a group's log. */
export type LogPosition = { readonly epoch: number; readonly sequence: number };

/** The first entry of an epoch in a log. `began_ms` is null where a checkpoint has replaced the entries up to it. */
export type EpochStart = LogPosition & { readonly began_ms: number | null };

/** The node's copy of the catalog or of a space. */
export type CopyReport = {
  readonly group: string;
  readonly voters: readonly string[];
  readonly last: LogPosition;
  /** A commit is recorded only with the next entry, so later entries may have been acknowledged too. */
  readonly commit: LogPosition;
  /** The copy has started empty and has no vote yet. */
  readonly filling: boolean;
  /** From the start of the log on. */
  readonly epochs: readonly EpochStart[];
};

export type RestoreReport = {
  readonly snapshot_id: string;
  /** Null if the data was restored to the moment of the snapshot. */
  readonly until_ms: number | null;
  readonly restored_at_ms: number;
  /** Where the restore has put the earlier data; null if there was none. */
  readonly previous_path: string | null;
};

export type Inspection = {
  /** Why no node could start from this data; null if one could. */
  readonly problem: string | null;
  readonly cluster_epoch: number;
  /** It is the same on all nodes of one restore, and empty if there was none. */
  readonly recovery: string;
  readonly restore: RestoreReport | null;
  readonly last_write_ms: number | null;
  readonly groups: readonly CopyReport[];
};

export type DataSummary = {
  readonly data_root: string;
  readonly empty: boolean;
  readonly node_id: string | null;
  readonly cluster_id: string | null;
  readonly running: boolean;
  readonly damaged?: true;
};

export type DataReport = DataSummary & Inspection;
