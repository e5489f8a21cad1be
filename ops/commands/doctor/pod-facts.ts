// What `doctor` knows about a node that is a pod, in place of the facts of a host.

export type PodStatus = {
  readonly state:
    | 'absent'
    | 'unscheduled'
    | 'host-lost'
    | 'no-image'
    | 'no-volume'
    | 'starting'
    | 'running'
    | 'ended';
  /** What Kubernetes says about that state; may be empty. */
  readonly why: string;
  readonly host: string | null;
  /** As in the manifest, such as `2Gi`. */
  readonly memoryLimit: string | null;
  readonly upMs: number | null;
  readonly restarts: number;
  /** The container's last one. */
  readonly exit: { readonly code: number; readonly outOfMemory: boolean } | null;
  /** Why a pod of this name was evicted in the last minutes. */
  readonly eviction: string | null;
};

export type PodFacts = PodStatus & {
  readonly log: readonly string[];
  /** Running nodes that do not answer it over UDP. */
  readonly unreached: readonly string[];
  /** What NetworkPolicies forbid between the nodes, one sentence each. */
  readonly closed: readonly string[];
  /** The name that its certificate must have. */
  readonly serverName: string | null;
};
