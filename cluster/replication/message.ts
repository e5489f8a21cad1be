/**
 * The messages of Raft between copies of a group: PreVote, RequestVote, AppendEntries, InstallSnapshot, TimeoutNow, and
 * the confirmation of reads. Plain JSON; may be lost, duplicated, delayed and reordered.
 */
import type { Entry, Hlc, Json, Position } from '../model/entry.ts';
import type { GroupId, NodeId } from '../model/ids.ts';
import type { ReplicaSet } from '../model/space.ts';

export type GroupMessage =
  | PreVoteRequest
  | PreVoteAnswer
  | VoteRequest
  | VoteAnswer
  | Append
  | AppendAnswer
  | Install
  | Confirm
  | ConfirmAnswer
  | HandOver;

export type Head = {
  readonly group: GroupId;
  readonly from: NodeId;
  /** The sender's epoch; in a PreVote and its answer, the epoch that the sender of the PreVote would campaign in. */
  readonly epoch: number;
  /** The sender is filling (`refill.ts`). The number is new with each of its starts. */
  readonly filling?: number;
};

/** PreVote (dissertation 9.6). Binds no voter, so a copy that cannot win disturbs no primary. */
export type PreVoteRequest = Head & { readonly kind: 'canvass'; readonly position: Position };

export type PreVoteAnswer = Head & {
  readonly kind: 'canvass-answer';
  readonly granted: boolean;
  /** End of the voter's own log: the most advanced copy shall campaign first. */
  readonly position: Position;
  /** The epoch that the voter has promised; a receiver that is behind starts over from there. */
  readonly promised: number;
};

/** RequestVote (5.2). Binding: a voter that grants it has durably promised this epoch to the sender. */
export type VoteRequest = Head & {
  readonly kind: 'vote-request';
  readonly position: Position;
  /** The sender is the target of a leadership transfer: the vote lease of the old primary does not hold against it. */
  readonly called?: true;
};

export type VoteAnswer = Head & { readonly kind: 'vote-answer'; readonly granted: boolean };

/** AppendEntries (5.3): entries after `previous`; without any, a heartbeat or a probe of how far the logs agree. */
export type Append = Head & {
  readonly kind: 'append';
  readonly previous: Position;
  readonly entries: readonly Entry[];
  /** Everything up to this sequence is committed. */
  readonly commit: number;
  /** For the filling copy that has sent this token: it is filled with everything up to this sequence. */
  readonly filled?: { readonly token: number; readonly sequence: number };
};

export type AppendAnswer = Head & {
  readonly kind: 'append-answer';
  /** True: the log equals the primary's, durably, up to `sequence`. False: try again from `sequence`. */
  readonly agreed: boolean;
  readonly sequence: number;
};

/** InstallSnapshot (7): the state at `position`, for a copy behind the log's start. Answered by an append-answer. */
export type Install = Head & {
  readonly kind: 'install';
  readonly position: Position;
  readonly copies: ReplicaSet;
  readonly state: Json;
  /** Stamp of the entry at `position`. */
  readonly hlc?: Hlc;
};

/** Asks a voter to confirm the primary; see `lease.ts`. After a newer promise it is refused like an append. */
export type Confirm = Head & {
  readonly kind: 'confirm';
  /** 1, 2, 3 ... in this epoch. */
  readonly round: number;
};

/** The voter knows no newer epoch, and begins a vote lease. Waits for no entries on disk. */
export type ConfirmAnswer = Head & { readonly kind: 'confirm-answer'; readonly round: number };

/** TimeoutNow (dissertation 3.10): the target of a leadership transfer, which has the whole log, campaigns at once. */
export type HandOver = Head & { readonly kind: 'hand-over' };

const answerKinds: ReadonlySet<GroupMessage['kind']> = new Set([
  'append-answer',
  'canvass-answer',
  'confirm-answer',
  'vote-answer',
]);

/** True for an answer to a request: small, and of use to the sender of the request only. */
export function isAnswer({ kind }: GroupMessage): boolean {
  return answerKinds.has(kind);
}
