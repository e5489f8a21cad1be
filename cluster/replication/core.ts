/**
 * State of one copy of a Raft log (5.1): the log, the hard state, the role. The rules are in `election.ts` (who becomes
 * primary), `primary.ts` (what a primary does) and `replica.ts` (what all other copies do with its messages).
 */
import { type Random, randomInteger } from '../io/random.ts';
import type { Position } from '../model/entry.ts';
import type { GroupId, NodeId } from '../model/ids.ts';
import { type Confirmation, waitingFor } from './confirmation.ts';
import type { Effect, Outcome, Role, RoleChangedEffect } from './effect.ts';
import type { MemberView, Now } from './input.ts';
import { Log } from './log.ts';
import type { Head } from './message.ts';
import { EffectQueue } from './outbox.ts';
import type { Progress } from './progress.ts';
import { isQuorum, type Tally } from './quorum.ts';
import { type HardState, isBehindDropped, type PersistentState } from './state.ts';
import { paceMargin, type ReplicationLimits, type ReplicationTiming } from './timing.ts';

export type GroupOptions = {
  readonly group: GroupId;
  readonly self: NodeId;
  /** From `recovery.ts` or `newState`. */
  readonly state: PersistentState;
  readonly timing: ReplicationTiming;
  readonly limits: ReplicationLimits;
  readonly random: Random;
  /** When the group is created: its first timeouts count from here. */
  readonly now: Now;
};

/** Role of this copy, with the state that belongs to it. */
export type RoleState =
  | { readonly kind: 'replica' }
  | PreCandidate
  | {
      readonly kind: 'candidate';
      readonly votes: Tally;
      readonly since: number;
      /** Infinite until the own vote is durable: before that no vote request has been sent. */
      retryAt: number;
    }
  | PrimaryState;

export type PreCandidate = {
  readonly kind: 'pre-candidate';
  readonly grants: Tally;
  readonly positions: Map<NodeId, Position>;
  /** When the first PreVote was sent; survives retries, so that a copy that waits for its turn gets it. */
  readonly since: number;
  readonly retryAt: number;
};

export type PrimaryState = {
  readonly kind: 'primary';
  readonly since: number;
  /** Sequence of the checkpoint that opened this epoch. */
  readonly firstSequence: number;
  readonly progress: Map<NodeId, Progress>;
  /** Proposals that wait for their commit, by sequence. */
  readonly tokens: Map<number, number>;
  /** Those of them that may be acknowledged before; rising sequences. */
  readonly early: Set<number>;
  readonly confirmation: Confirmation;
  /** The target of a leadership transfer was asked to campaign: it may be primary at any time from then on. */
  transferRequested: boolean;
  handOver: { readonly to: NodeId; readonly until: number } | null;
};

export class GroupCore {
  readonly id: GroupId;
  readonly self: NodeId;
  readonly timing: ReplicationTiming;
  readonly random: Random;
  readonly log: Log;
  readonly out: EffectQueue;
  limits: ReplicationLimits;
  now: Now;
  hardState: HardState;
  /** Everything up to here is committed; it has been given out as `committed` or stands in the restored state. */
  commit: number;
  members: MemberView = new Map();
  roleState: RoleState = { kind: 'replica' };
  /** Primary of the promised epoch, as far as this copy knows. */
  primary: NodeId | null = null;
  /** When the last message came from the primary, or when the wait for a primary began. */
  heardAt: number;
  readonly createdAt: number;
  /** End of the vote lease: until then it votes only for its primary, which it confirmed, perhaps before a restart. */
  voteLeaseUntil: number;
  /** Null unless this copy is filling. */
  fillingToken: number | null;
  #reported: RoleChangedEffect | null = null;

  constructor(options: GroupOptions) {
    const { state } = options;
    this.id = options.group;
    this.self = options.self;
    this.timing = options.timing;
    this.limits = options.limits;
    this.random = options.random;
    this.now = options.now;
    this.createdAt = options.now.monotonicMs;
    this.heardAt = this.createdAt;
    this.hardState = state.hardState;
    this.fillingToken = state.hardState.filling ? randomInteger(this.random, 2 ** 31) : null;
    this.log = new Log(state.base, state.entries);
    this.out = new EffectQueue(this.log.last.sequence);
    this.commit = state.base.position.sequence;
    // Confirmations are not on disk, so a restart assumes a vote lease; `votedFor` says for which primary.
    const isNew = this.hardState.epoch === 0;
    this.voteLeaseUntil = isNew ? Number.NEGATIVE_INFINITY : this.createdAt + this.voteLeaseMs;
  }

  get time(): number {
    return this.now.monotonicMs;
  }

  /** Length of the vote lease: how long a copy votes for no other node after it has confirmed its primary. */
  get voteLeaseMs(): number {
    return this.timing.leaseMs * paceMargin;
  }

  /** The vote lease forbids a vote for this node. Without another voter no primary can have been confirmed. */
  withholdsVoteFrom(node: NodeId): boolean {
    if (this.hardState.votedFor === node || this.otherVoters().length === 0) return false;
    return this.time < this.voteLeaseUntil;
  }

  get isVoter(): boolean {
    return this.log.copies.voters.includes(this.self);
  }

  get mayCampaign(): boolean {
    return (
      this.isVoter && this.fillingToken === null && !isBehindDropped(this.hardState, this.log.last)
    );
  }

  get role(): Role {
    if (this.roleState.kind === 'primary') return 'primary';
    if (this.roleState.kind !== 'replica') return 'candidate';
    return this.isVoter ? 'replica' : 'learner';
  }

  otherVoters(): readonly NodeId[] {
    return this.log.copies.voters.filter((node) => node !== this.self);
  }

  /** Of the voters as the log states them now. */
  isQuorum(tally: Tally): boolean {
    return isQuorum(this.log.copies.voters, tally);
  }

  /** All copies that the primary replicates to, learners included. */
  peers(): readonly NodeId[] {
    return [
      ...this.otherVoters(),
      ...this.log.copies.learners.filter((node) => node !== this.self),
    ];
  }

  /** SWIM has declared the node dead, or it has left. A suspect is not gone. */
  isGone(node: NodeId): boolean {
    const state = this.members.get(node)?.state;
    return state === 'dead' || state === 'left';
  }

  isDraining(node: NodeId): boolean {
    return this.members.get(node)?.draining ?? false;
  }

  /** Head of a message in the promised epoch. */
  head(): Head {
    const head = { group: this.id, from: this.self, epoch: this.hardState.epoch };
    return this.fillingToken === null ? head : { ...head, filling: this.fillingToken };
  }

  /** Enters a higher epoch, in which this copy has not voted yet. */
  enterEpoch(epoch: number): void {
    this.promise({ epoch, votedFor: null });
    this.becomeReplica(null);
  }

  promise(vote: Pick<HardState, 'epoch' | 'votedFor'>): void {
    const { dropped } = this.hardState;
    const hardState = dropped === undefined ? vote : { ...vote, dropped };
    this.hardState = this.fillingToken === null ? hardState : { ...hardState, filling: true };
    this.out.persistPromise(this.hardState);
  }

  /** Steps down from any other role and follows `primary`, or waits for one. */
  becomeReplica(primary: NodeId | null): void {
    if (this.roleState.kind === 'primary') {
      for (const token of this.roleState.tokens.values()) this.conclude(token, { kind: 'unknown' });
      for (const token of waitingFor(this.roleState.confirmation)) {
        this.out.push({ kind: 'confirmation', token, confirmed: false });
      }
    }
    this.roleState = { kind: 'replica' };
    this.primary = primary;
    this.heardAt = this.time;
  }

  conclude(token: number, outcome: Outcome): void {
    this.out.push({ kind: 'outcome', token, outcome });
  }

  /** Gives everything up to `sequence` to the state machine, and concludes the proposals among it. */
  commitTo(sequence: number): void {
    if (sequence <= this.commit) return;
    const entries = this.log.range(this.commit + 1, sequence);
    const before = this.log.copiesAt(this.commit);
    this.log.pack(this.commit + 1, sequence);
    this.commit = sequence;
    this.out.push({ kind: 'committed', entries });
    if (this.roleState.kind === 'primary') {
      const { tokens } = this.roleState;
      for (const entry of entries) {
        const token = tokens.get(entry.sequence);
        if (token === undefined) continue;
        tokens.delete(entry.sequence);
        this.roleState.early.delete(entry.sequence);
        const position = { epoch: entry.epoch, sequence: entry.sequence };
        this.conclude(token, { kind: 'committed', position });
      }
    }
    const copies = this.log.copiesAt(sequence);
    if (copies === before || JSON.stringify(copies) === JSON.stringify(before)) return;
    const position = { epoch: this.log.epochAt(sequence) ?? 0, sequence };
    this.out.push({ kind: 'copies-changed', copies, position });
  }

  /** Ends a step: all its effects, with a `role-changed` if role, epoch or primary differ from the last one. */
  flush(): readonly Effect[] {
    const { role, primary } = this;
    const { epoch } = this.hardState;
    const reported = this.#reported;
    if (reported?.role !== role || reported.epoch !== epoch || reported.primary !== primary) {
      this.#reported = { kind: 'role-changed', role, epoch, primary };
      this.out.push(this.#reported);
    }
    const { base } = this.log;
    return this.out.flush(this.commit, base.sequence === 0 ? this.log.copiesAt(0) : null);
  }
}
