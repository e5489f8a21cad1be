// What `cluster up` asks of a supervisor.

import type { Firewall } from '../../../lab/index.ts';
import type { ClusterRecord } from './record.ts';

/** Initial state of the machines: Engram installed but not configured, only an operator's account, or a bare Debian. */
export type Installed = 'all' | 'operator' | 'nothing';

export type ClusterSpec = {
  readonly record: ClusterRecord;
  /** Number of hosts that get a node, from the first on; the others stay empty. */
  readonly nodes: number;
  /** The current release on every host. */
  readonly version: string;
  /** False: only creates the hosts, without starting nodes. */
  readonly start: boolean;
  /** Base image; only for machines. */
  readonly base?: Base | undefined;
  readonly installed: Installed;
  /** While the process with this pid lives, the machines are reset after a cluster and wait for another spec. */
  readonly owner: string | undefined;
  /** Absent: the nodes accept requests without a key. */
  readonly secrets?: Secrets | undefined;
  /** The nodes only accept HTTPS. */
  readonly tls?: boolean;
  /** Prometheus and Alertmanager watch the cluster; `log` gets their notifications, `samples` their data. */
  readonly monitoring?:
    | { readonly log: string | undefined; readonly samples: string | undefined }
    | undefined;
  /** Names of the spaces to create. */
  readonly spaces: readonly string[];
  /** On machines, `/var/lib/engram` is a volume of its own. */
  readonly dataVolume: boolean;
  /** Absent: the hosts are bare. Only for machines. */
  readonly livedIn?: LivedIn | undefined;
};

export type LivedIn = {
  readonly seed: number | undefined;
  /** Undefined: the seed chooses one for each host. */
  readonly firewall: Firewall | undefined;
  /** Further layers, for each firewall and for the operator. */
  readonly layers: Readonly<Record<string, readonly string[]>>;
};

/** Both layers, the upper one first, as overlayfs expects them. */
export type Base = readonly [engram: string, debian: string];

export type Secrets = {
  /** The operator's key, with all permissions. */
  readonly apiKey: string;
  /** Content of the key file that every node reads. */
  readonly keys: string;
  readonly cluster: string;
};
