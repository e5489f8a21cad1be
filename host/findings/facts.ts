// What is known about a service on its host: plain data without secrets. Null always means "not known", never "fine".
// Times are Unix milliseconds. Bundles store these shapes, so a field is never renamed.
import type { Limit } from '../model/directives.ts';
import type { Block } from '../network/blocks.ts';
import type { Interface, Listener } from '../network/host.ts';
import type { Route } from '../network/routes.ts';
import type { Limiter } from '../network/shaping.ts';

/** The least and the most that a clock can be ahead of the operator's, in milliseconds. */
export type Offset = readonly [least: number, most: number];

export type Certificate = {
  readonly from: number;
  readonly until: number;
  readonly issuer: string;
  readonly fingerprint: string;
  /** Public. */
  readonly pem: string;
};

export type Service = {
  /** A service is `failing` if it has ended with an error. It may be waiting for its next start. */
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
  /** A limit that the service does not have is null. */
  readonly limits: Readonly<Record<Limit, number | null>>;
  /** Files that change the shipped definition. */
  readonly overrides: readonly string[];
  /** Later ones override earlier ones. */
  readonly directives?: readonly Directive[];
  /** The limits that the running process is at. */
  readonly reached?: readonly Limit[];
  readonly start?: Start;
};

/** What stands between systemd and a start of the service. */
export type Start = {
  /** It is inactive, and has not run since its host booted. */
  readonly hasNeverRun: boolean;
  /** The jobs that are under way while its own start waits in the queue. Null if that is not queued. */
  readonly queuedBehind: readonly string[] | null;
  /** Its last start was left out because of a `Condition…=` of its unit. */
  readonly isSkipped: boolean;
  /** The units that wait for each other at boot, with its own among them. */
  readonly cycle: readonly string[];
};

/** `line` is null if it may hold a secret, or continues on the next. */
export type Directive = {
  readonly file: string;
  readonly name: string;
  readonly line: string | null;
};

export type Exit = {
  /** By the host's clock. */
  readonly at: number;
  readonly agoMs: number;
  /** Such as `status=1/FAILURE`. */
  readonly status: string;
  /** Such as `watchdog`. */
  readonly result?: string;
  /** The process did not choose to end: a signal or a bug. */
  readonly crashed: boolean;
  readonly outOfMemory: boolean;
  /** Its last words. */
  readonly error: string | null;
};

/** A file or folder that the service's user cannot read or write. */
export type DeniedPath = { readonly path: string; readonly owner: string; readonly mode: string };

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

type Room = { readonly size: number; readonly free: number };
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

export type Link = {
  readonly to: string;
  readonly address: string;
  readonly port: number;
  /** The UDP port, if the service gossips. */
  readonly swimPort?: number | undefined;
  /** Why the host has no route there. */
  readonly noRoute: string | null;
  /** The interface by which the route leaves the host. */
  readonly device?: string | null;
  readonly route?: Route | undefined;
  /** A static entry for the address, as the words after `ip neighbour add`. */
  readonly neighbour?: string | undefined;
  readonly limiter?: Limiter | undefined;
  readonly connectMs?: number;
  /** With `small-only`, a small request is answered, and one that fills its packets is not. */
  readonly tcp: 'answered' | 'connected' | 'untrusted' | 'small-only' | 'blocked' | null;
  readonly udp: boolean | null;
};
