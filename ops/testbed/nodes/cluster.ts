// What a test cluster is on every kind of host. The rest of the testbed asks only through these interfaces.
import type { LabState, Machine } from '../../../lab/index.ts';
import type { ClusterRecord } from '../state/record.ts';
import type { ClusterSpec } from '../state/spec.ts';
import type { NamedFiles } from './node-config.ts';
import type { NodeHost } from './node-host.ts';

export type Variables = Readonly<Record<string, string>>;

/** Engram on one kind of host. */
export interface Installation {
  /** In the supervisor: creates the hosts, and all files that a node needs at its start. */
  create(spec: ClusterSpec, folder: string): Promise<Cluster>;
  /** Variables that the sandbox adds to the caller's. */
  environment(record: ClusterRecord, folder: string): Variables;
  /** Further assignments, for a command that enters the sandbox from outside. */
  readonly onEntering?: readonly string[];
}

export type Cluster = {
  readonly record: ClusterRecord;
  readonly folder: string;
  readonly hosts: readonly NodeHost[];
  /** Enables the node's unit, and returns the paths of its files as the node sees them. */
  enable(id: string): Required<NamedFiles>;
  /** An `engram` of this host that the supervisor itself can run. */
  engramOutside(id: string): string;
  /** Called when the cluster is up, with its final record. `note` writes to the supervisor's log. */
  onReady(record: ClusterRecord, note: (text: string) => void): void;
  /** Absent if hosts cannot be switched off and on. */
  readonly machineOf?: (id: string) => Machine | undefined;
  /** For the audit. Absent if the hosts have no disks of their own. */
  readonly recordHosts?: () => Promise<LabState>;
  /** Absent if the hosts serve one cluster only. */
  readonly recycling?: {
    /** Resolves to undefined if all is as it was after the boot, otherwise to the first difference. */
    reset(): Promise<string | undefined>;
    reuse(spec: ClusterSpec): Promise<Cluster>;
  };
};
