// What the findings know about a service on its host: plain data without secrets. Null always means "not known", never "fine".
// Times are Unix milliseconds. Bundles store these shapes, so a field is never renamed.
import type { Offset } from '../model/host.ts';
import type { Interface, Listener } from '../model/network.ts';
import type { Unit } from '../model/unit.ts';
import type { Block } from '../network/blocks.ts';
import type { Route } from '../network/routes.ts';
import type { Limiter } from '../network/shaping.ts';

/** What both doctors know of every host that has answered, also without root. */
export type HostFacts = {
  readonly clock: Offset;
  readonly service: Service;
  /** The end of the service's log, oldest first. */
  readonly log: readonly LogEntry[];
};

/** `time` is in ISO 8601. A bundle has both in one line. */
export type LogEntry = { readonly time: string; readonly text: string };

export type Certificate = {
  readonly from: number;
  readonly until: number;
  readonly issuer: string;
  readonly fingerprint: string;
  /** Public. */
  readonly pem: string;
};

export type Service = Unit & {
  /** Its failures since a person last started it, oldest first. */
  readonly exits: readonly Exit[];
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
