// The record of a cluster: `cluster.json` in its state folder, read by every command.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { visiblePid } from '../../../lab/index.ts';
import { namespaceOf, type ProcessIdentity } from '../../cli/process-identity.ts';

/** `machine`: a complete Debian for every node, and one for the operator. */
export type Isolation = 'machine' | 'namespace' | 'loopback';
export type Profile = 'default' | 'fast';

/** Id and addresses of one node's host. */
export type HostRecord = {
  readonly id: string;
  /** IP address of the host; only valid inside the cluster's sandbox. */
  readonly address: string;
  /** Base URL of the node, on the documented port. */
  readonly url: string;
};

/** How to enter the operator's sandbox from outside. */
export type SandboxRecord = {
  /** Pid of a process in the sandbox's namespaces, as seen in `pidView`; absent in loopback mode. */
  readonly pid?: number;
  /** Network namespace of the sandbox: a process in it runs inside the sandbox. Absent in loopback mode. */
  readonly network?: string;
  /** The operator's machine: its first process as the supervisor sees it, and its network namespace. */
  readonly operator?: { readonly pid: number; readonly network: string };
};

/** Base URLs of Prometheus, of Alertmanager, and of the program that receives its notifications. */
export type MonitoringRecord = {
  readonly prometheus: string;
  readonly alertmanager: string;
  readonly receiver: string;
  /** Has the configurations, and `PROGRAM.log`, `.pid` and `.args` for each program. */
  readonly folder: string;
};

export type ClusterRecord = {
  readonly name: string;
  /** `idle`: the cluster has ended, and its machines wait for the next one. */
  readonly phase: 'starting' | 'running' | 'idle';
  /** The cluster exists as long as this process: first the command that starts it, then the supervisor. */
  readonly supervisor: ProcessIdentity;
  /** Pid namespace in which the supervisor's pid is valid. */
  readonly pidView: string;
  readonly isolation: Isolation;
  readonly profile: Profile;
  /** Unix milliseconds. */
  readonly createdAt: number;
  /** Unix milliseconds at which the supervisor ends the cluster. */
  readonly endsAt: number;
  readonly sandbox: SandboxRecord;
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

/** The record in a state folder, or undefined if it is missing or unreadable. */
export function readRecord(folder: string): ClusterRecord | undefined {
  try {
    const stored = JSON.parse(readFileSync(join(folder, 'cluster.json'), 'utf8'));
    // Clusters of earlier releases have other names for two fields. They can still be listed and stopped.
    const { keeper: supervisor, place: sandbox, ...rest } = stored;
    return { supervisor, sandbox, ...rest } as ClusterRecord;
  } catch {
    return undefined;
  }
}

/** Replaces the record atomically, so that readers never see a partial file. */
export function writeRecord(folder: string, record: ClusterRecord): void {
  const draft = join(folder, `cluster.json.${process.pid}`);
  writeFileSync(draft, `${JSON.stringify(record, null, 2)}\n`);
  renameSync(draft, join(folder, 'cluster.json'));
}

/** Whether this process runs where the cluster's addresses are valid. */
export function isInside(record: ClusterRecord): boolean {
  const { network, operator } = record.sandbox;
  return network === undefined || [network, operator?.network].includes(namespaceOf('net'));
}

/** True while any process of the sandbox is alive: its first process ends last. */
export function sandboxExists({ sandbox: { pid, network } }: ClusterRecord): boolean {
  return pid !== undefined && namespaceOf('net', pid) === network;
}

/** Translates a pid reported by the supervisor; undefined if that process is not visible here. */
export function outsidePid(record: ClusterRecord, pid: number | undefined): number | undefined {
  if (pid === undefined || isInside(record)) return pid;
  return visiblePid(record.supervisor.pid, pid, 'parent');
}

export type SelectedCluster = { readonly record: ClusterRecord; readonly folder: string };
