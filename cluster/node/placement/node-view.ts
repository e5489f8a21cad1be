/** Computes what each node holds, and whether it can be stopped. Pure. */
import { compareIds, type NodeId, type SpaceId } from '../../model/ids.ts';
import { majorityOf } from '../../model/space.ts';
import type { Reach } from '../membership/partition.ts';
import type { SpaceView } from '../spaces/space-view.ts';

export type CarriedByNode = {
  readonly node: NodeId;
  readonly primarySpaces: readonly SpaceId[];
  readonly replicaSpaces: readonly SpaceId[];
};

export function loadPerNode(
  nodes: readonly NodeId[],
  spaces: readonly SpaceView[],
): readonly CarriedByNode[] {
  return nodes.map((node) => ({
    node,
    primarySpaces: idsOf(spaces.filter(({ primary }) => primary === node)),
    replicaSpaces: idsOf(spaces.filter(({ replicas }) => replicas.includes(node))),
  }));
}

/**
 * True if stopping the node takes neither the cluster nor any space below its majority. A node that does not answer is
 * safe to stop: it is missing already.
 */
export function isSafeToStop(node: NodeId, reach: Reach, spaces: readonly SpaceView[]): boolean {
  const counted = reach.missing.includes(node) ? 0 : 1;
  if (reach.reachable - counted < majorityOf(reach.total)) return false;
  return spaces.every((space) => keepsMajority(space, node));
}

function keepsMajority({ primary, replicas, missing }: SpaceView, node: NodeId): boolean {
  const holders = primary === null ? replicas : [primary, ...replicas];
  if (!holders.includes(node)) return true;
  const without = new Set([node, ...missing.map((copy) => copy.node)]);
  const upToDate = holders.filter((holder) => !without.has(holder));
  return upToDate.length >= majorityOf(holders.length);
}

function idsOf(spaces: readonly SpaceView[]): readonly SpaceId[] {
  return spaces.map(({ id }) => id).sort(compareIds);
}
