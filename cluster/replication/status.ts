/** Status of a group, for the API and the metrics. */
import { compareIds, type NodeId } from '../model/ids.ts';
import type { ReplicaSet } from '../model/space.ts';
import type { GroupCore, PrimaryState } from './core.ts';
import type { Role } from './effect.ts';
import type { Now } from './input.ts';

export type GroupStatus = {
  readonly role: Role;
  readonly epoch: number;
  readonly primary: NodeId | null;
  /** In force now, that is as appended. */
  readonly copies: ReplicaSet;
  /** False while the change that led to `copies` is not committed yet: it may still be undone. */
  readonly copiesSettled: boolean;
  /** Sequence of that change. */
  readonly copiesSequence: number;
  /** Highest sequence in the log, committed or not. */
  readonly lastSequence: number;
  /** Epoch of the entry there. */
  readonly lastEpoch: number;
  readonly commit: number;
  /** Known durable on this node's disk. */
  readonly durable: number;
  /** True while this primary has committed something in its epoch: it then knows every acknowledged write. */
  readonly settled: boolean;
  /** Only on the primary: one row per other copy, sorted by id. */
  readonly peers: readonly PeerStatus[];
};

export type PeerStatus = {
  readonly node: NodeId;
  readonly learner: boolean;
  /** Durable there and equal to the primary's log, as far as the primary has heard. */
  readonly matched: number;
  readonly lagSequences: number;
  /** Age of the oldest entry that is missing there, seconds; 0 when it has all. */
  readonly lagSeconds: number;
  /** Milliseconds since its last answer; null if it has not answered in this epoch. */
  readonly lastAnswerMsAgo: number | null;
  /** It has answered within `primarySilenceMs`. */
  readonly answering: boolean;
  /** It has no vote until it is filled. */
  readonly filling?: true;
};

/** This copy is the primary and has committed something in its epoch. */
export function isSettled({ roleState, commit }: GroupCore): boolean {
  return roleState.kind === 'primary' && commit >= roleState.firstSequence;
}

export function statusOf(core: GroupCore, now: Now): GroupStatus {
  const { roleState, log, out } = core;
  return {
    role: core.role,
    epoch: core.hardState.epoch,
    primary: core.primary,
    copies: log.copies,
    copiesSettled: log.copiesSequence <= core.commit,
    copiesSequence: log.copiesSequence,
    lastSequence: log.last.sequence,
    lastEpoch: log.last.epoch,
    commit: core.commit,
    durable: out.durable,
    settled: isSettled(core),
    peers: roleState.kind === 'primary' ? peersOf(core, roleState, now) : [],
  };
}

function peersOf(core: GroupCore, roleState: PrimaryState, now: Now): readonly PeerStatus[] {
  const { log } = core;
  return [...roleState.progress]
    .map(([node, { matched: acknowledged, doubt, isBack, answeredAt, refill }]) => {
      // A lower answer lowers `matched` only when it comes twice; the status shows it at once.
      const matched = doubt ?? acknowledged;
      // Until a voter answers, only the entries of this epoch are known to be missing there.
      const learner = log.copies.learners.includes(node);
      const held = answeredAt === null && !learner ? roleState.firstSequence - 1 : matched;
      const missing = log.entryAt(Math.max(held, log.base.sequence) + 1);
      const lagMs = missing === null ? 0 : Math.max(now.wallMs - missing.hlc.wallMs, 0);
      const silentMs = answeredAt === null ? null : now.monotonicMs - answeredAt;
      return {
        node,
        learner,
        matched,
        lagSequences: log.last.sequence - matched,
        lagSeconds: lagMs / 1_000,
        lastAnswerMsAgo: silentMs,
        answering: !isBack && silentMs !== null && silentMs < core.timing.primarySilenceMs,
        ...(refill === null ? {} : { filling: true as const }),
      };
    })
    .sort((left, right) => compareIds(left.node, right.node));
}
