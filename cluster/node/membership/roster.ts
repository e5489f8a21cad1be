/** The nodes that should be there: the catalog says who belongs to the cluster, SWIM only who has been heard. Pure. */
import { compareIds, type NodeId } from '../../model/ids.ts';
import type { Member } from '../../model/member.ts';

/**
 * The members that an operator wants to see: those that take part, and those that should. A dead or left member without
 * a vote was decommissioned or forgotten: SWIM keeps its row, so that old rumors about it have no effect. A removed
 * node that runs again is no member either, until it has been added.
 */
export function membersOfCluster(
  members: readonly Member[],
  voters: readonly NodeId[],
  removed: readonly NodeId[] = [],
): readonly Member[] {
  const takesPart = (member: Member): boolean =>
    (member.state === 'alive' || member.state === 'suspect') && !removed.includes(member.id);
  return withUnheard(members, voters).filter(
    (member) => takesPart(member) || voters.includes(member.id),
  );
}

/** The members, and a row for each voter that SWIM has not heard of: its list starts empty with every process. */
export function withUnheard(
  members: readonly Member[],
  voters: readonly NodeId[],
): readonly Member[] {
  const unheard = voters.filter((voter) => !members.some(({ id }) => id === voter));
  return [...members, ...unheard.map(unheardMember)].sort((a, b) => compareIds(a.id, b.id));
}

/** Every field has the type of other rows, for programs that read them. No name below `.invalid` resolves (RFC 6761). */
function unheardMember(id: NodeId): Member {
  return {
    id,
    state: 'dead',
    swimAddress: '',
    httpAddress: `http://${id}.invalid`,
    version: '',
    draining: false,
    startedAt: 0,
    incarnation: 0,
    changedAt: 0,
    heardAt: null,
    local: false,
  };
}
