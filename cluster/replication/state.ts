/** What of a group survives a restart: Raft's persistent state, and the state machine's at the start of the log. */
import {
  comparePositions,
  type Entry,
  type Hlc,
  type Json,
  type Position,
  startPosition,
} from '../model/entry.ts';
import type { NodeId } from '../model/ids.ts';
import { noCopies, type ReplicaSet } from '../model/space.ts';

/** currentTerm and votedFor of Raft: durable before any message depends on it, so an epoch has at most one primary. */
export type HardState = {
  /** Nothing of an older epoch is accepted any more. */
  readonly epoch: number;
  /** The node that got this copy's vote in that epoch. */
  readonly votedFor: NodeId | null;
  /** The copy may have had a log and votes that are lost, and has not been filled since: see `refill.ts`. */
  readonly filling?: true;
  /** The end of a log that this node gave up when its copy was removed. In elections it still counts. */
  readonly dropped?: Position;
};

/** A state of the state machine that stands for all entries up to `position`. */
export type InstalledState = {
  readonly position: Position;
  readonly copies: ReplicaSet;
  readonly state: Json;
  /** Stamp of the entry at `position`, so that stamps go on rising behind it; not in what older programs wrote. */
  readonly hlc?: Hlc;
};

export type PersistentState = {
  readonly hardState: HardState;
  /** Where the log starts: its first entry follows this position. */
  readonly base: InstalledState;
  readonly entries: readonly Entry[];
  /** At least this much is committed; more may be. */
  readonly commit: number;
};

/** A new copy. `copies`: the group's founders; `noCopies` for a node that joins later and reads them in the log. */
export function newState(copies: ReplicaSet = noCopies): PersistentState {
  return {
    hardState: { epoch: 0, votedFor: null },
    base: { position: startPosition, copies, state: null },
    entries: [],
    commit: 0,
  };
}

/** A new copy that may have had a predecessor on a disk that is lost. */
export function fillingState(): PersistentState {
  return { ...newState(), hardState: { epoch: 0, votedFor: null, filling: true } };
}

/** What of a running group must survive, apart from the state machine's state, which stands at `position`. */
export type Retained = {
  readonly hardState: HardState;
  /** Of the last committed entry. */
  readonly position: Position;
  readonly hlc: Hlc;
  readonly copies: ReplicaSet;
  /** Behind `position`; some of them may not be durable yet. */
  readonly entries: readonly Entry[];
};

/** Whether a log that ends at `position` is behind one that this node has given up. */
export function isBehindDropped({ dropped }: HardState, position: Position): boolean {
  return dropped !== undefined && comparePositions(position, dropped) < 0;
}

/** What stays of a removed copy. With less, it could elect a former member that has missed its own removal. */
export function tombstoneOf({ hardState, position, entries }: Retained): HardState {
  const { epoch, sequence } = entries.at(-1) ?? position;
  const dropped = { epoch, sequence };
  return isBehindDropped(hardState, dropped) ? hardState : { ...hardState, dropped };
}
