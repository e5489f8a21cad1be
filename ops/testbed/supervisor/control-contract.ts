import type { Member } from '../../client/targets.ts';
import type { NodeState } from '../nodes/node-host.ts';
import type { ClusterRecord } from '../state/record.ts';

export type NodeStatus = NodeState & {
  readonly url: string;
  /** As seen from the operator's environment. */
  readonly pid?: number;
  /** The members that this node sees; empty if it did not answer, absent if it is not serving or was not queried. */
  readonly members?: readonly Member[];
};

export type ClusterStatus = {
  readonly record: ClusterRecord;
  readonly nodes: readonly NodeStatus[];
};

/** The status right after the start. */
export type Ready = ClusterStatus;
