// Combines the nodes' views of a network partition. Pure functions.
import type { ResponseOf } from '../../../cluster/contract.ts';
import {
  acceptsWrites,
  groupSides,
  haveTwoWriters,
  type Standpoint,
} from '../../procedures/partition/sides.ts';

type Status = ResponseOf<'getPartitionStatus'>;

/** The node's response; a string is the reason why there is none. */
export type NodeView = {
  readonly node: string;
  readonly status: Status | string;
  /** Its list of the members, which also names its cluster. */
  readonly roster?: ResponseOf<'getMembers'>;
  /** The HTTP status of a response that was an error. */
  readonly refusal?: number | null;
};

export type Overview = {
  /**
   * `connected`: every node answers and sees all members. `node_missing`: nodes are missing, the others are on one
   * side. `split`: nodes that answer are on several sides. `split_brain`: more than one side accepts writes.
   */
  readonly verdict: 'connected' | 'node_missing' | 'split' | 'split_brain';
  /** Groups of nodes that see each other as alive, largest first. Nodes that do not answer are in none. */
  readonly sides: readonly {
    readonly nodes: readonly string[];
    /** Whether at least one of its nodes accepts writes. */
    readonly writable: boolean;
  }[];
  /** Nodes that did not answer. */
  readonly silent: readonly string[];
  /** Nodes that did not answer or were not asked, and that another node does not see alive. */
  readonly missing: readonly string[];
  /** Nodes that an operator has made read-only. */
  readonly forced: readonly string[];
};

export function overview(views: readonly NodeView[]): Overview {
  const answers = views.flatMap(({ status, ...view }) =>
    typeof status === 'string' ? [] : [{ ...view, status }],
  );
  const groups = groupSides(answers.map((one) => ({ ...toStandpoint(one), name: one.node })));
  const sides = groups.map((side) => ({
    nodes: side.map(({ name }) => name),
    writable: acceptsWrites(side),
  }));
  const silent = views.flatMap(({ node, status }) => (typeof status === 'string' ? [node] : []));
  const forced = answers.filter(({ status }) => status.forced).map(({ node }) => node);
  const missed = new Set(answers.flatMap(({ status }) => missedBy(status)));
  const missing = [...missed].filter((id) => !answers.some((answer) => idOf(answer) === id)).sort();
  const several = sides.length > 1;
  const verdict = haveTwoWriters(groups)
    ? 'split_brain'
    : several
      ? 'split'
      : silent.length > 0 || missed.size > 0
        ? 'node_missing'
        : 'connected';
  return { verdict, sides, silent, missing, forced };
}

/** The nodes that this one does not see alive, however they went. */
export function missedBy({ missing, unreachable, members }: Status): readonly string[] {
  const left = members.filter(({ state }) => state === 'left').map(({ id }) => id);
  return missing ?? [...unreachable, ...left].sort();
}

type Answer = NodeView & { readonly status: Status };

export function toStandpoint({ node, status, roster }: Answer): Standpoint {
  const findStart = (id: string) =>
    Date.parse(roster?.members.find((member) => member.id === id)?.started_at ?? '') || null;
  return {
    id: idOf({ node, status }),
    clusterId: roster?.cluster_id ?? null,
    hasMajority: status.mode === 'read_write' || (status.forced && status.is_majority),
    isFrozen: status.forced,
    voters: status.members.map((voter) => ({ ...voter, startedAt: findStart(voter.id) })),
  };
}

/** The operator may have named the node by an address. */
function idOf({ node, status }: Answer): string {
  return status.node_id ?? node;
}
