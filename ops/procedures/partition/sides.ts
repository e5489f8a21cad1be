// The sides of a partition, as `partition status`, `partition freeze` and `doctor` all see them. Pure.

/** What one node says about itself and the others. */
export type Standpoint = {
  readonly id: string;
  /** Null if the node belongs to no cluster, or has not said. */
  readonly clusterId: string | null;
  /** It reaches a majority of an initialized cluster, so it accepts writes unless it is frozen. */
  readonly hasMajority: boolean;
  readonly isFrozen: boolean;
  readonly voters: readonly Voter[];
};

export type Voter = {
  readonly id: string;
  readonly state: string;
  /** When the process started that the node knows by this name, in Unix milliseconds. Null if it is not known. */
  readonly startedAt: number | null;
};

export type Side<Node extends Standpoint = Standpoint> = readonly [Node, ...Node[]];

/** Groups the nodes that see each other as alive, directly or through others. The largest side comes first. */
export function groupSides<Node extends Standpoint>(nodes: readonly Node[]): readonly Side<Node>[] {
  const open = new Set(nodes);
  const sides: Side<Node>[] = [];
  for (const first of nodes) {
    if (!open.delete(first)) continue;
    const side: [Node, ...Node[]] = [first];
    for (const member of side) {
      for (const other of open) {
        if (!areInTouch(member, other)) continue;
        open.delete(other);
        side.push(other);
      }
    }
    sides.push(side);
  }
  return sides.sort((left, right) => right.length - left.length);
}

/** Returns the sides of a split brain, frozen or not. */
export function findRivals<Node extends Standpoint>(
  sides: readonly Side<Node>[],
): readonly Side<Node>[] {
  const areRivals = (side: Side, other: Side): boolean =>
    side.some((one) => other.some((node) => haveSeparateMajorities(one, node)));
  return sides.filter((side) => sides.some((other) => other !== side && areRivals(side, other)));
}

export function acceptsWrites(side: Side): boolean {
  return side.some(({ hasMajority, isFrozen }) => hasMajority && !isFrozen);
}

/** Whether more than one side of a split brain accepts writes. */
export function haveTwoWriters(sides: readonly Side[]): boolean {
  return findRivals(sides).filter(acceptsWrites).length > 1;
}

export function listSideIds(side: readonly Standpoint[]): readonly string[] {
  return side.map(({ id }) => id).toSorted();
}

/** Such as `db-a,db-c: accepts writes, in your cluster 1f0c…`. The names are written as commands take them. */
export function describeSide(side: Side, pinnedId: string | null): string {
  const [{ clusterId }] = side;
  const idle = side.every(({ isFrozen }) => isFrozen) ? 'frozen' : 'read-only';
  const state = `${listSideIds(side).join(',')}: ${acceptsWrites(side) ? 'accepts writes' : idle}`;
  if (clusterId === null) return state;
  if (pinnedId === null) return `${state}, in cluster ${clusterId}`;
  return `${state}, in ${clusterId === pinnedId ? 'your' : 'another'} cluster ${clusterId}`;
}

function areInTouch(one: Standpoint, other: Standpoint): boolean {
  if (areInOtherClusters(one, other)) return false;
  return readState(one, other) === 'alive' && readState(other, one) === 'alive';
}

/**
 * Two majorities of one cluster always share a node. So does that of a node which is cut off and has not noticed it
 * yet, and it gets no write acknowledged. Only a copy of a node, which is another process, can vote a second time.
 */
function haveSeparateMajorities(one: Standpoint, other: Standpoint): boolean {
  if (!(one.hasMajority && other.hasMajority)) return false;
  if (areInOtherClusters(one, other)) return true;
  const listAlive = ({ voters }: Standpoint) => voters.filter(({ state }) => state === 'alive');
  return !listAlive(one).some((voter) => listAlive(other).some((twin) => isSame(voter, twin)));
}

function isSame(one: Voter, other: Voter): boolean {
  const isKnown = one.startedAt !== null && other.startedAt !== null;
  return one.id === other.id && (!isKnown || one.startedAt === other.startedAt);
}

function areInOtherClusters({ clusterId: one }: Standpoint, { clusterId: other }: Standpoint) {
  return one !== null && other !== null && one !== other;
}

function readState(witness: Standpoint, node: Standpoint): string {
  return witness.voters.find(({ id }) => id === node.id)?.state ?? 'unknown';
}
