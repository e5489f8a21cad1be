// Two sides that each have a majority. It takes nodes that were initialized twice, or copies of nodes.
import {
  describeSide,
  findRivals,
  groupSides,
  haveTwoWriters,
  type Side,
  type Standpoint,
} from '../../../procedures/partition/sides.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import { type Finding, finding } from './finding.ts';
import { findRebuildObstacle } from './rebuild.ts';

/** The finding stays while a side is frozen, because its data may not be saved yet. */
export function findSplitBrain(facts: Facts): Finding | undefined {
  const rivals = findRivals(groupSides(facts.nodes.flatMap(readStandpoint)));
  if (rivals.length === 0) return undefined;
  return finding('split-brain', 'critical', null, {
    evidence: [
      haveTwoWriters(rivals)
        ? 'More than one side accepts writes. Do not repair the network or rebuild a node yet'
        : 'More than one side has accepted writes, and somebody has begun to stop that',
      ...rivals.map((side) => describeSide(side, facts.expectedCluster ?? null)),
      describeRebuild(rivals, facts),
    ],
    command: 'engram-ops partition status',
    affects: facts.nodes.map(({ id }) => id),
  });
}

function readStandpoint({ id, api }: NodeFacts): readonly Standpoint[] {
  if (!api.health?.initialized || api.partition === null) return [];
  const { majority: hasMajority, forced: isFrozen } = api.partition;
  const voters = api.partition.voters.map((voter) => ({
    ...voter,
    startedAt: api.members?.find((member) => member.id === voter.id)?.startedAt ?? null,
  }));
  return [{ id, clusterId: api.clusterId ?? null, hasMajority, isFrozen, voters }];
}

/**
 * Two clusters never merge, so the nodes of one have to be rebuilt in the end. This says whether that can be done now.
 * A page needs a line for the yes, because output that is cut short also lacks the no.
 */
function describeRebuild(rivals: readonly Side[], facts: Facts): string | undefined {
  const nodes = rivals.flat();
  if (new Set(nodes.map(({ clusterId }) => clusterId)).size < 2) return undefined;
  if (facts.expectedCluster === undefined)
    return 'ENGRAM_CLUSTER_ID is not set, so nothing says which cluster is yours';
  const stranger = nodes.find(({ clusterId }) => clusterId !== facts.expectedCluster);
  if (stranger === undefined) return undefined;
  const obstacle = findRebuildObstacle(stranger.id, facts);
  if (obstacle !== undefined) return `A rebuild would be refused: ${obstacle}`;
  if (!stranger.isFrozen) return undefined;
  return `${stranger.id} can be rebuilt once its data is saved and the network works`;
}
