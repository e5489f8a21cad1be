// The record of a cluster: `cluster.json` in its state folder, read by every command.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ProcessIdentity } from './process.ts';

/** `machine`: a complete Debian for every node, and one for the operator. */
export type Isolation = 'machine' | 'namespace' | 'loopback';
export type Profile = 'default' | 'fast';

/** Id and addresses of one node's host. */
export type HostRecord = {
  readonly id: string;
  /** IP address of the host; only valid inside the cluster's place. */
  readonly address: string;
  /** Base URL of the node, on the documented port. */
  readonly url: string;
};

/** How to enter the operator's environment ("place") from outside. */
export type PlaceRecord = {
  /** Pid of a process in the place's namespaces, as seen in `pidView`; absent in loopback mode. */
  readonly pid?: number;
  /** Network namespace of the place: a process in it runs inside the place. Absent in loopback mode. */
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
  readonly keeper: ProcessIdentity;
  /** Pid namespace in which the keeper's pid is valid. */
  readonly pidView: string;
  readonly isolation: Isolation;
  readonly profile: Profile;
  /** Unix milliseconds. */
  readonly createdAt: number;
  /** Unix milliseconds at which the supervisor ends the cluster. */
  readonly endsAt: number;
  readonly place: PlaceRecord;
  /** API key of the operator; absent if the nodes require none. */
  readonly apiKey?: string;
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
    return JSON.parse(readFileSync(join(folder, 'cluster.json'), 'utf8')) as ClusterRecord;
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
