// The record of a cluster: `cluster.json` in its state folder, read by every command.
import {
  type LabRecord,
  LabStore,
  namespaceOf,
  type SandboxRecord,
  type StoredLab,
  visiblePid,
} from '../../../lab/index.ts';

export type Profile = 'default' | 'fast';

/** Id and addresses of one node's host. */
export type HostRecord = {
  readonly id: string;
  /** IP address of the host; only valid inside the cluster's sandbox. */
  readonly address: string;
  /** Base URL of the node, on the documented port. */
  readonly url: string;
};

/** Base URLs of Prometheus, of Alertmanager, and of the program that receives its notifications. */
export type MonitoringRecord = {
  readonly prometheus: string;
  readonly alertmanager: string;
  readonly receiver: string;
  /** Has the configurations, and `PROGRAM.log`, `.pid` and `.args` for each program. */
  readonly folder: string;
};

export type ClusterRecord = LabRecord & {
  readonly profile: Profile;
  readonly sandbox: SandboxRecord & {
    /** The operator host, if it is a machine: its first process as the supervisor sees it, and its network namespace. */
    readonly operator?: { readonly pid: number; readonly network: string };
  };
  /** API key of the operator; absent if the nodes require none. */
  readonly apiKey?: string;
  /** Absent unless the supervisor has initialized the cluster. */
  readonly clusterId?: string | undefined;
  /** Absent if nothing watches the cluster. */
  readonly monitoring?: MonitoringRecord;
  readonly hosts: readonly HostRecord[];
};

/** Whether the nodes only accept HTTPS. */
export function usesTls({ hosts }: ClusterRecord): boolean {
  return hosts.some(({ url }) => url.startsWith('https:'));
}

export const clusters = new LabStore<ClusterRecord>({
  recordFile: 'cluster.json',
  groupPrefix: 'engram',
  variable: 'ENGRAM_OPS_HOME',
  upgrade(stored) {
    // Clusters of earlier releases have other names for two fields. They can still be listed and stopped.
    const { keeper: supervisor, place: sandbox, ...rest } = stored as Record<string, unknown>;
    return { supervisor, sandbox, ...rest } as ClusterRecord;
  },
});

/** Whether this process runs where the cluster's addresses are valid. */
export function isInside(record: ClusterRecord): boolean {
  const { network, operator } = record.sandbox;
  return network === undefined || [network, operator?.network].includes(namespaceOf('net'));
}

/** Translates a pid reported by the supervisor; undefined if that process is not visible here. */
export function outsidePid(record: ClusterRecord, pid: number | undefined): number | undefined {
  if (pid === undefined || isInside(record)) return pid;
  return visiblePid(record.supervisor.pid, pid, 'parent');
}

export type SelectedCluster = StoredLab<ClusterRecord>;
