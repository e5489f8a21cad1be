// What `doctor` knows about a cluster: plain data without secrets, and without the terms of a service manager, so that
// any kind of host can provide it. Null always means "not known", never "fine". Times are Unix milliseconds.

import type { Block, Interface, Limiter, Listener, Route } from '../../../host/index.ts';
import type { Mark } from '../../client/maintenance/mark.ts';
import type { ClusterFacts, MonitoringFacts } from './cluster-facts.ts';
import type { PodFacts } from './pod-facts.ts';

export type Facts = {
  readonly at: number;
  readonly nodes: readonly NodeFacts[];
  readonly cluster: ClusterFacts;
  /** The id in the operator's configuration. */
  readonly expectedCluster?: string | undefined;
  /** The reason of the operator's own maintenance. */
  readonly during?: string | undefined;
  /** Null if no Prometheus is configured. */
  readonly monitoring: MonitoringFacts | null;
  readonly unchecked: readonly Unchecked[];
};

export type Unchecked = {
  readonly node: string | null;
  readonly what: string;
  readonly why: string;
};

/** The reasons for a gap that more time could close. */
export const tooLate = {
  answer: 'no answer in time',
  ports: 'its ports were not known in time',
  node: 'it was found too late',
} as const;

export type NodeFacts = {
  readonly id: string;
  /** Where the operator reaches its API. */
  readonly url: string;
  /** The words before a command that is to run on its host, such as `ssh db-a`. */
  readonly login: string;
  readonly api: ApiFacts;
  readonly host: HostFacts | null;
  readonly pod?: PodFacts;
  /** Of maintenance. It may have expired. */
  readonly mark?: Mark | 'damaged' | undefined;
  /** Why there are no facts of the host. */
  readonly loginFailure: LoginFailure | null;
};

export type LoginFailure = {
  /** `denied`: the host is there, or nobody has tried. */
  readonly kind: 'unreachable' | 'denied';
  readonly text: string;
};

/** The least and the most that a clock can be ahead of the operator's, in milliseconds. */
export type Offset = readonly [least: number, most: number];

export type ApiFacts = {
  /** Why there is no `health`. */
  readonly failure: ApiFailure | null;
  readonly health: Health | null;
  readonly clock: Offset | null;
  /** The certificate that the node presents, and why the operator's host does not trust it. */
  readonly certificate: (Certificate & { readonly distrust: string | null }) | null;
  /** Why the node refuses the operator's key. */
  readonly keyRefusal: string | null;
  readonly members: readonly MemberFacts[] | null;
  readonly clusterId?: string | null;
  readonly partition: Partition | null;
  /** The settings of the running process. */
  readonly settings: NodeSettings | null;
  /** Its whole effective configuration, by dotted key. */
  readonly configuration: Readonly<Record<string, string>> | null;
  /** Metrics without labels. */
  readonly metrics: Readonly<Record<string, number>>;
  /** Mean time of the log's syncs while `doctor` ran, in milliseconds. */
  readonly syncMs: number | null;
  readonly drainedSince: number | null;
};

export type ApiFailure = {
  readonly kind: 'unresolved' | 'silent' | 'starting' | 'foreign';
  readonly text: string;
};

export type Health = {
  readonly id: string;
  readonly version: string;
  readonly reasons: readonly string[];
  readonly draining: boolean;
  readonly initialized: boolean;
};

export type MemberFacts = {
  readonly id: string;
  readonly url: string;
  readonly draining: boolean;
  readonly startedAt: number | null;
};

export type Partition = {
  readonly majority: boolean;
  readonly forced: boolean;
  /** The nodes that should be there. */
  readonly voters: readonly { readonly id: string; readonly state: string }[];
};

export type Certificate = {
  readonly from: number;
  readonly until: number;
  readonly issuer: string;
  readonly fingerprint: string;
  /** Public. */
  readonly pem: string;
};

export type NodeSettings = {
  readonly id: string | null;
  readonly clustered: boolean;
  /** Hosts, without ports. */
  readonly seeds: readonly string[];
  readonly advertised: string | null;
  readonly swimPort: number;
  readonly httpPort: number;
  readonly data: string;
  readonly keysFile: string | null;
  readonly secretFile: string | null;
  readonly certificateFile: string | null;
  readonly authorityFile: string | null;
};

export type HostFacts = {
  readonly clock: Offset | null;
  readonly service: Service;
  /** The end of the node's log, for an escalation. */
  readonly log: readonly string[];
  readonly program: Program | null;
  readonly configuration: Configuration | null;
  readonly data: Data | null;
  readonly volume: Volume | null;
  readonly network: Network | null;
};

export type Service = {
  /** `failing`: it has ended with an error, and may be waiting for its next start. */
  readonly state: 'running' | 'failing' | 'stopped' | 'masked' | 'missing';
  readonly startsAtBoot: boolean | null;
  /** Its definition on disk is not the one in effect. */
  readonly outdated: boolean;
  readonly user: string | null;
  readonly pid: number | null;
  readonly frozen: boolean;
  readonly upMs: number | null;
  /** Its failures since a person last started it, oldest first. */
  readonly exits: readonly Exit[];
  /** Null: there is no such limit. */
  readonly limits: Readonly<Record<Limit, number | null>>;
  /** Files that change the shipped definition. */
  readonly overrides: readonly string[];
  /** Later ones override earlier ones. */
  readonly directives?: readonly Directive[];
  /** The limits that the running process is at. */
  readonly reached?: readonly Limit[];
};

/** `line` is null if it may hold a secret, or continues on the next. */
export type Directive = {
  readonly file: string;
  readonly name: string;
  readonly line: string | null;
};

/** `cpus` as a share of one; memory and sizes in bytes. */
export type Limit = 'openFiles' | 'memory' | 'addressSpace' | 'fileSize' | 'tasks' | 'cpus';

export type Exit = {
  /** By the host's clock. */
  readonly at: number;
  readonly agoMs: number;
  /** Such as `status=1/FAILURE`. */
  readonly status: string;
  /** Such as `watchdog`. */
  readonly result?: string;
  /** The node did not choose to end: a signal or a bug. */
  readonly crashed: boolean;
  readonly outOfMemory: boolean;
  /** Its last words. */
  readonly error: string | null;
};

export type Program = {
  readonly path: string;
  readonly version: string | null;
  /** Why it does not run. */
  readonly failure: string | null;
  readonly architecture: string | null;
  /** Checksum of the release's list of checksums. */
  readonly checksum: string | null;
  /** Files that do not match that list. */
  readonly altered: readonly string[];
};

export type Configuration = {
  readonly path: string;
  /** Null if the file is no TOML. */
  readonly settings: NodeSettings | null;
  /** Why the program refuses it, or a file that it names. */
  readonly refusal: string | null;
  /** Salted anew in every run: good only for comparing hosts. */
  readonly secretChecksum: string | null;
  readonly keysChecksum: string | null;
  readonly keyNames: readonly string[];
  readonly certificate: Certificate | null;
  /** Paths of the files that were changed after the start of the process. */
  readonly changed: readonly string[];
};

export type Data = {
  readonly path: string;
  readonly node: string | null;
  readonly cluster: string | null;
  readonly drainedSince: number | null;
  /** What the service's user cannot read or write. */
  readonly denied: readonly {
    readonly path: string;
    readonly owner: string;
    readonly mode: string;
  }[];
};

export type Volume = {
  readonly mountPoint: string;
  readonly readOnly: boolean;
  /** A mount point at or above the data directory that is configured, with nothing mounted on it. */
  readonly unmounted: string | null;
  readonly bytes: Room;
  readonly inodes: Room;
  /** Collected only if room is short; largest first. */
  readonly largest: readonly PathUsage[];
  readonly mostFiles: readonly PathUsage[];
  /** Deleted files that a process keeps open. */
  readonly held: readonly (PathUsage & { readonly process: string })[];
};

export type Room = { readonly size: number; readonly free: number };
export type PathUsage = { readonly path: string; readonly amount: number };

export type Network = {
  readonly interfaces: readonly Interface[];
  readonly listeners: readonly Listener[];
  /** Rules of the packet filter that drop or reject. */
  readonly dropping: readonly string[];
  /** The cluster's packets that a rule stops. Undefined if that is not known. */
  readonly blocks?: readonly Block[] | undefined;
  /** The addresses of the cluster's names on this host; empty if a name does not resolve. */
  readonly names: Readonly<Record<string, readonly string[]>>;
  /** To every node that runs, itself included. */
  readonly links: readonly Link[];
};

export type { Interface, Listener };

export type Link = {
  readonly to: string;
  readonly address: string;
  readonly port: number;
  readonly swimPort: number;
  /** Why the host has no route there. */
  readonly noRoute: string | null;
  /** The interface by which the route leaves the host. */
  readonly device?: string | null;
  readonly route?: Route | undefined;
  /** A static entry for the address, as the words after `ip neighbour add`. */
  readonly neighbour?: string | undefined;
  readonly limiter?: Limiter | undefined;
  readonly connectMs?: number;
  /** `small-only`: a small request is answered, and one that fills its packets is not. */
  readonly tcp: 'answered' | 'connected' | 'untrusted' | 'small-only' | 'blocked' | null;
  readonly udp: boolean | null;
};
