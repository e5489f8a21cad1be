/**
 * Leader election as in Raft (5.2) with PreVote (dissertation 9.6) and leadership transfer (dissertation 3.10). Our
 * words: epoch = term, primary = leader, replica = follower.
 *
 * 1. *PreVote*: a copy whose primary is gone asks the others whether they would vote for it. This binds no voter. Both
 *    sides say how far their logs go.
 * 2. *Campaign*: the candidate votes for itself in a new epoch, durably, and requests votes. A vote is a durable
 *    promise, at most one an epoch, and only for a log at least as advanced as the voter's: what a majority has is
 *    never left behind (5.4). A voter that has just confirmed the primary withholds its vote for a while (vote lease),
 *    for the reads that the primary answers meanwhile (`lease.ts`), unless the candidate is the target of a transfer.
 * 3. With a majority of votes the candidate is primary.
 *
 * Unlike in Raft, the order of candidates is not left to random timeouts: the copy with the most advanced log campaigns
 * first, the others wait for their turn.
 */
import { comparePositions, type Position } from '../model/entry.ts';
import { compareIds } from '../model/ids.ts';
import type { GroupCore, PreCandidate } from './core.ts';
import type {
  HandOver,
  PreVoteAnswer,
  PreVoteRequest,
  VoteAnswer,
  VoteRequest,
} from './message.ts';
import { becomePrimary, transferPrimary } from './primary.ts';
import { isBehindDropped } from './state.ts';

/** Starts or repeats a PreVote when it is due. To be called on every tick and when SWIM reports a change. */
export function considerElection(core: GroupCore): void {
  const { roleState } = core;
  if (roleState.kind === 'primary') {
    // A drain transfers every primary role; while no target has caught up it is tried again at the next tick.
    if (core.isDraining(core.self) && roleState.handOver === null) transferPrimary(core, null);
    return;
  }
  if (!core.mayCampaign) return;
  if (roleState.kind === 'replica') {
    if (isPrimaryLost(core)) preVote(core, core.time);
    return;
  }
  if (core.time >= roleState.retryAt) {
    preVote(core, roleState.kind === 'pre-candidate' ? roleState.since : core.time);
    return;
  }
  if (roleState.kind === 'pre-candidate') campaignIfReady(core, roleState);
}

export function receivePreVote(core: GroupCore, message: PreVoteRequest): void {
  const { from, position } = message;
  const newer = message.epoch > core.hardState.epoch;
  if (newer && from === core.primary) core.becomeReplica(null); // a primary that sends a PreVote has stepped down
  const behind = isBehind(core, position);
  const free = !hearsPrimary(core);
  core.out.send(from, {
    ...core.head(),
    kind: 'canvass-answer',
    epoch: message.epoch,
    granted: newer && free && !behind && !core.withholdsVoteFrom(from),
    position: core.log.last,
    promised: core.hardState.epoch,
  });
  if (core.roleState.kind === 'pre-candidate') core.roleState.positions.set(from, position);
  // A copy that is ahead of the sender need not wait for its own timeout to know that the primary is gone.
  if (newer && free && behind && core.roleState.kind === 'replica' && core.mayCampaign) {
    preVote(core, core.time);
  }
}

export function receivePreVoteAnswer(core: GroupCore, message: PreVoteAnswer): void {
  const { roleState } = core;
  if (roleState.kind !== 'pre-candidate') return;
  if (message.promised > core.hardState.epoch) {
    core.enterEpoch(message.promised);
    preVote(core, roleState.since);
    return;
  }
  if (message.epoch !== core.hardState.epoch + 1) return;
  roleState.positions.set(message.from, message.position);
  if (message.granted) roleState.grants.set(message.from, message.filling === undefined);
  campaignIfReady(core, roleState);
}

export function receiveVoteRequest(core: GroupCore, message: VoteRequest): void {
  const { epoch, from, position } = message;
  if (core.withholdsVoteFrom(from) && message.called !== true) {
    // Not even the epoch is entered: the primary would step down for a candidate that cannot be elected yet.
    core.out.send(from, { ...core.head(), kind: 'vote-answer', granted: false });
    return;
  }
  if (epoch > core.hardState.epoch) core.enterEpoch(epoch);
  const { votedFor } = core.hardState;
  const free = votedFor === null || votedFor === from;
  const granted =
    epoch === core.hardState.epoch && free && core.primary === null && !isBehind(core, position);
  if (granted && votedFor === null) {
    core.promise({ epoch, votedFor: from });
  }
  if (granted) core.heardAt = core.time;
  core.out.sendWhenDurable(from, { ...core.head(), kind: 'vote-answer', granted });
}

export function receiveVoteAnswer(core: GroupCore, message: VoteAnswer): void {
  const { roleState } = core;
  if (message.epoch > core.hardState.epoch) {
    core.enterEpoch(message.epoch);
    return;
  }
  if (roleState.kind !== 'candidate' || message.epoch < core.hardState.epoch) return;
  if (!message.granted) return;
  roleState.votes.set(message.from, message.filling === undefined);
  if (message.from === core.self) {
    // The others' disks may be as slow as the own one: a new campaign before their votes are durable would void them,
    // and so on for ever.
    roleState.retryAt = Math.max(retryTime(core), core.time + 2 * (core.time - roleState.since));
  }
  if (core.isQuorum(roleState.votes)) becomePrimary(core);
}

/** The target of a leadership transfer campaigns at once, without a PreVote. */
export function receiveHandOver(core: GroupCore, message: HandOver): void {
  const expected = message.epoch === core.hardState.epoch && message.from === core.primary;
  if (expected && core.mayCampaign) campaign(core, { called: true });
}

function preVote(core: GroupCore, since: number): void {
  core.primary = null;
  const roleState: PreCandidate = {
    kind: 'pre-candidate',
    grants: new Map([[core.self, true]]),
    positions: new Map(),
    since,
    retryAt: retryTime(core),
  };
  core.roleState = roleState;
  const epoch = core.hardState.epoch + 1;
  for (const node of core.otherVoters()) {
    core.out.send(node, { ...core.head(), kind: 'canvass', epoch, position: core.log.last });
  }
  campaignIfReady(core, roleState);
}

/** When `considerElection` has something to do next, if nothing else happens. */
export function electionDueAt(core: GroupCore): number {
  const { roleState, timing } = core;
  if (roleState.kind === 'primary') {
    const wantsTransfer = core.isDraining(core.self) && roleState.handOver === null;
    return wantsTransfer ? core.time : Number.POSITIVE_INFINITY;
  }
  if (!core.mayCampaign) return Number.POSITIVE_INFINITY;
  switch (roleState.kind) {
    case 'replica':
      return isPrimaryLost(core) ? core.time : core.heardAt + timing.primarySilenceMs;
    case 'candidate':
      return roleState.retryAt;
    case 'pre-candidate':
      return Math.min(roleState.retryAt, campaignAt(core, roleState));
  }
}

function campaignIfReady(core: GroupCore, roleState: PreCandidate): void {
  if (core.time >= campaignAt(core, roleState)) campaign(core, {});
}

/** When it is this copy's turn: of those that a majority would vote for, the most advanced one campaigns first. */
function campaignAt(core: GroupCore, roleState: PreCandidate): number {
  if (!core.isQuorum(roleState.grants)) return Number.POSITIVE_INFINITY;
  const ahead = [...roleState.positions].filter(([node, position]) => {
    if (core.isGone(node)) return false;
    const order = comparePositions(position, core.log.last);
    return order > 0 || (order === 0 && compareIds(node, core.self) < 0);
  });
  // A copy that is being drained would have to transfer the primary role at once: it comes after all others.
  const turn = ahead.length + (core.isDraining(core.self) ? core.log.copies.voters.length : 0);
  const turnAt = roleState.since + turn * core.timing.staggerMs;
  return core.withholdsVoteFrom(core.self) ? Math.max(turnAt, core.voteLeaseUntil) : turnAt;
}

function campaign(core: GroupCore, called: Pick<VoteRequest, 'called'>): void {
  core.promise({ epoch: core.hardState.epoch + 1, votedFor: core.self });
  core.primary = null;
  core.roleState = {
    kind: 'candidate',
    votes: new Map(),
    since: core.time,
    retryAt: Number.POSITIVE_INFINITY,
  };
  const position = core.log.last;
  for (const node of core.otherVoters()) {
    core.out.sendWhenDurable(node, { ...core.head(), kind: 'vote-request', position, ...called });
  }
  core.out.sendWhenDurable(core.self, { ...core.head(), kind: 'vote-answer', granted: true });
}

/** There is no primary: none was elected yet, SWIM says it is gone, or it has been silent for `primarySilenceMs`. */
function isPrimaryLost(core: GroupCore): boolean {
  if (core.primary !== null && core.isGone(core.primary)) return true;
  if (core.time - core.heardAt >= core.timing.primarySilenceMs) return true;
  if (core.primary !== null) return false;
  // Two copies need not wait: the preferred primary of a new group, and the one that was primary before it restarted.
  const { epoch, votedFor } = core.hardState;
  const founding = epoch === 0 && core.log.copies.voters[0] === core.self;
  return founding || (votedFor === core.self && core.heardAt === core.createdAt);
}

/** A filling copy cannot campaign, so its log must not keep another copy from it; the filled voters compare theirs. */
function isBehind(core: GroupCore, candidate: Position): boolean {
  if (isBehindDropped(core.hardState, candidate)) return true;
  return core.fillingToken === null && comparePositions(candidate, core.log.last) < 0;
}

function hearsPrimary(core: GroupCore): boolean {
  if (core.roleState.kind === 'primary') return true;
  if (core.primary === null || core.isGone(core.primary)) return false;
  return core.time - core.heardAt < core.timing.primarySilenceMs;
}

function retryTime(core: GroupCore): number {
  return core.time + core.timing.preVoteRetryMs * (1 + core.random.fraction());
}
