// What the three kinds of hosts have in common. The rest of the testbed asks only through these interfaces.
import type { LabState, Machine } from '../../../lab/index.ts';
import type { ClusterRecord } from '../state/record.ts';
import type { ClusterSpec } from '../state/spec.ts';
import type { NamedFiles } from './node-config.ts';
import type { NodeHost } from './node-host.ts';

export type Variables = Readonly<Record<string, string>>;

export interface HostKind {
  /** Whether every node has a network and pids of its own, in a sandbox that commands have to enter. */
  readonly isIsolated: boolean;
  /** Undefined if this system can run such hosts. `home`: the folder of all clusters. */
  whyUnavailable(home: string): Promise<string | undefined>;
  /** Prepares the sandbox, and returns the command prefix that creates it for the supervisor. */
  supervisorPrefix(spec: ClusterSpec, folder: string): readonly string[];
  /** In the supervisor: creates the hosts, and all files that a node needs at its start. */
  create(spec: ClusterSpec, folder: string): Promise<Cluster>;
  /** Variables that the sandbox adds to the caller's. */
  environment(record: ClusterRecord, folder: string): Variables;
  /** Command prefix that enters the sandbox, and can be followed by variables. Entering would lose the directory. */
  enter(record: ClusterRecord, directory: string): readonly string[];
  /** Removes what the hosts leave outside the cluster's folder after the supervisor has ended. */
  removeRemains(record: ClusterRecord, folder: string): void;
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
  /** Ends every host and waits until it is gone. */
  remove(): Promise<void>;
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
