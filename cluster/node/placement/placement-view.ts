/** Converts what the catalog knows about placement to the types that placement works with. */
import type { NodeId } from '../../model/ids.ts';
import { isReachable, type Member } from '../../model/member.ts';
import { majorityOf } from '../../model/space.ts';
import type { NodeLoad } from '../../placement/assign.ts';
import type { Catalog, CatalogSpace } from '../../placement/catalog.ts';
import type { PlacedSpace } from '../../placement/rebalance-plan.ts';
import type { GroupStatus } from '../../replication/status.ts';

/** A row for every node of the cluster that may get another copy: alive, not draining, and not about to leave. */
export function nodeLoads(catalog: Catalog, members: readonly Member[]): readonly NodeLoad[] {
  return loadsOf(
    catalog,
    members.filter((member) => isReachable(member) && !member.draining),
  );
}

/**
 * A row for every node that may get a copy of a new space. If the other nodes are no majority of the copies that the
 * space should have, nodes that are being drained are included, and if that is not enough there are none: an
 * acknowledged write must not be on fewer disks than that.
 */
export function newSpaceLoads(
  catalog: Catalog,
  members: readonly Member[],
  copies: number,
): readonly NodeLoad[] {
  const leaving = catalog.decommissioning();
  const staying = catalog.nodes().filter((node) => !leaving.includes(node));
  const needed = majorityOf(Math.min(copies, staying.length));
  const willing = nodeLoads(catalog, members);
  if (willing.length >= needed) return willing;
  const present = loadsOf(catalog, members.filter(isReachable));
  return present.length >= needed ? present : [];
}

/**
 * True if the node's copy of the catalog is filled, by the coordinator's `status`. Until then the node would take a new
 * space for one that it may have lost, and could not vote for its first primary.
 */
export function canFound({ primary, peers }: GroupStatus, node: NodeId): boolean {
  const peer = peers.find((candidate) => candidate.node === node);
  if (peer === undefined) return node === primary;
  return peer.filling !== true && (!peer.learner || peer.matched > 0);
}

/** A row for each of the members that belongs to the cluster and is not about to leave. */
function loadsOf(catalog: Catalog, members: readonly Member[]): readonly NodeLoad[] {
  const takers = new Set(members.map(({ id }) => id));
  for (const node of catalog.decommissioning()) takers.delete(node);
  return catalog.nodes().flatMap((node) => (takers.has(node) ? [loadOf(catalog, node)] : []));
}

/** Every node that the cluster or a space counts on; a space may count on one that the cluster has forgotten. */
export function countedNodes(catalog: Catalog): ReadonlySet<NodeId> {
  const copies = catalog
    .spaces()
    .flatMap((space) => [...space.copies.voters, ...space.copies.learners]);
  return new Set([...catalog.nodes(), ...copies]);
}

/** Number of copies and primaries of a node, by the catalog. */
export function loadOf(catalog: Catalog, node: NodeId): NodeLoad {
  const held = catalog.spaces().filter(({ copies }) => copies.voters.includes(node));
  const primaries = held.filter((space) => primaryOf(space) === node).length;
  return { node, primaries, copies: held.length };
}

/** The primary as the catalog knows it; for a new space the preferred one. */
export function primaryOf({ primary, copies }: CatalogSpace): NodeId | null {
  return primary ?? copies.voters[0] ?? null;
}

/**
 * Where the copies of every space are. A space is not movable while one of its copies is not alive, is being created,
 * or is about to be removed as one more than `copies`.
 */
export function placedSpaces(
  catalog: Catalog,
  members: readonly Member[],
  copies: number,
): readonly PlacedSpace[] {
  const alive = new Set(members.filter(isReachable).map(({ id }) => id));
  return catalog.spaces().map((space) => ({
    space: space.id,
    primary: primaryOf(space),
    copies: space.copies.voters,
    movable:
      space.copies.learners.length === 0 &&
      space.copies.voters.length <= copies &&
      space.copies.voters.every((node) => alive.has(node)),
  }));
}

/** Spaces of which fewer than a majority of the voting copies are on alive nodes. */
export function spacesWithoutQuorum(
  catalog: Pick<Catalog, 'spaces'>,
  members: readonly Member[],
): readonly CatalogSpace[] {
  const alive = new Set(members.filter(({ state }) => state === 'alive').map(({ id }) => id));
  return catalog.spaces().filter(({ copies: { voters } }) => {
    const present = voters.filter((node) => alive.has(node)).length;
    return present < majorityOf(voters.length);
  });
}
