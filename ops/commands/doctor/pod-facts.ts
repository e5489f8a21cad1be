// What `doctor` knows about a node that is a pod, in place of the facts of a host.
import type { ClosedPort } from '../../checks/pods/network-policy.ts';
import type { PodStatus } from '../../checks/pods/read-pod.ts';

export type PodFacts = PodStatus & {
  readonly log: readonly string[];
  /** The size of its volume, such as `100Gi`. */
  readonly claimSize: string | null;
  /** The number of pods that its StatefulSet asks for. */
  readonly replicas: number;
  /** Running nodes that do not answer it over UDP. */
  readonly unreached: readonly string[];
  /** What NetworkPolicies forbid between the nodes, one sentence each. */
  readonly closed: readonly string[];
  readonly closedDirections: readonly ClosedPort['direction'][];
  /** The name that its certificate must have. */
  readonly serverName: string | null;
};
