// Messages between the supervisor and the command that starts it.
import type { FailureKind } from '../failure.ts';
import type { Base } from '../machines/base.ts';
import type { ClusterRecord } from '../state/record.ts';
import type { NodeStatus } from './control-contract.ts';
import type { Secrets } from './secrets.ts';

/** Initial state of the machines: Engram installed but not configured, only an operator's account, or a bare Debian. */
export type Installed = 'all' | 'operator' | 'nothing';

export type Order = {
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
  /** While the process with this pid lives, the machines are reset after a cluster and wait for another order. */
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
};

export type Ready = {
  readonly event: 'ready';
  readonly record: ClusterRecord;
  readonly nodes: readonly NodeStatus[];
};

export type SupervisorEvent =
  | Ready
  | {
      readonly event: 'failed';
      readonly kind: FailureKind;
      readonly message: string;
      readonly details: readonly string[];
      readonly hint?: string;
    };
