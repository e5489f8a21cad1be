/**
 * What must be true at every moment of every schedule. It looks from outside: at effects, and at what is really on the
 * simulated disks, never at what a group believes about itself.
 */
import { comparePositions, type Entry, type Position } from '../../../../cluster/model/entry.ts';
import type { NodeId } from '../../../../cluster/model/ids.ts';
import { majorityOf, type ReplicaSet } from '../../../../cluster/model/space.ts';

export class InvariantBroken extends Error {
  override readonly name = 'InvariantBroken';
}

export type Acknowledgement = {
  readonly by: NodeId;
  readonly epoch: number;
  readonly sequence: number;
  readonly memoryId: string;
  readonly proposedAt: number;
  readonly copies: ReplicaSet;
};

export type GroundTruth = {
  /** Epoch of the durable entry at a sequence on a node's disk, null if there is none. */
  readonly durableEpoch: (node: NodeId, sequence: number) => number | null;
  /** The same on a disk that the node has lost. */
  readonly lostEpoch: (node: NodeId, sequence: number) => number | null;
  /** Where the log on a node's disk ends; null while the node is not filled after the loss of a disk. */
  readonly durableEnd: (node: NodeId) => Position | null;
  /** When the newest message that has reached `to` from `from` was sent. */
  readonly heardSince: (to: NodeId, from: NodeId) => number;
};

export class Checker {
  /** The one history: every committed entry, by sequence from 1. */
  readonly history: Entry[] = [];
  /** Memory ids that were acknowledged to a client. */
  readonly acknowledged = new Set<string>();
  readonly #truth: GroundTruth;
  readonly #primaryOf = new Map<number, NodeId>();
  #epochOfLastEntry = 0;

  constructor(truth: GroundTruth) {
    this.#truth = truth;
  }

  /** An epoch has at most one primary. */
  primary(node: NodeId, epoch: number): void {
    const known = this.#primaryOf.get(epoch);
    if (known !== undefined && known !== node) {
      throw new InvariantBroken(`Epoch ${epoch} has two primaries: ${known} and ${node}.`);
    }
    this.#primaryOf.set(epoch, node);
  }

  /** All nodes commit the same entries at the same sequences, and epochs never go back along the log. */
  committed(node: NodeId, entry: Entry, copies: ReplicaSet): void {
    const known = this.history[entry.sequence - 1];
    if (known === undefined) {
      if (entry.sequence !== this.history.length + 1) {
        throw new InvariantBroken(`${node} committed ${entry.sequence} before its predecessors.`);
      }
      if (entry.epoch < this.#epochOfLastEntry) {
        throw new InvariantBroken(`${node} committed epoch ${entry.epoch} after a newer one.`);
      }
      this.#cannotBeOutvoted(node, entry, copies);
      this.#epochOfLastEntry = entry.epoch;
      this.history.push(entry);
      return;
    }
    if (known.epoch !== entry.epoch || JSON.stringify(known) !== JSON.stringify(entry)) {
      throw new InvariantBroken(
        `${node} committed another entry at ${entry.sequence}: epoch ${entry.epoch}, not ${known.epoch}.`,
      );
    }
  }

  /** Whatever happens next, no copy that lacks the entry can be elected: no majority has logs that are no newer. */
  #cannotBeOutvoted(by: NodeId, { epoch, sequence }: Entry, { voters }: ReplicaSet): void {
    const ends = voters.flatMap((node) => {
      const end = this.#truth.durableEnd(node);
      return end === null ? [] : [{ node, end }];
    });
    for (const { node, end } of ends) {
      if (this.#truth.durableEpoch(node, sequence) === epoch) continue;
      const votes = ends.filter((voter) => comparePositions(voter.end, end) <= 0);
      if (votes.length < majorityOf(voters.length)) continue;
      throw new InvariantBroken(
        `${by} committed ${sequence}, but ${node} lacks it and can still be elected.`,
      );
    }
  }

  /** Who acknowledges is the epoch's only primary, a majority has spoken to it since, and a majority has it on disk. */
  acknowledge(given: Acknowledgement): void {
    const { by, epoch, sequence, memoryId, proposedAt } = given;
    this.primary(by, epoch);
    const { voters } = given.copies;
    const need = majorityOf(voters.length);
    const { durableEpoch, lostEpoch } = this.#truth;
    const durable = voters.filter(
      (node) => durableEpoch(node, sequence) === epoch || lostEpoch(node, sequence) === epoch,
    );
    if (durable.length < need || !durable.includes(by)) {
      throw new InvariantBroken(
        `${by} acknowledged ${memoryId} at ${sequence}, durable only on [${durable.join(', ')}] of [${voters.join(', ')}].`,
      );
    }
    const heard = voters.filter(
      (node) => node === by || this.#truth.heardSince(by, node) >= proposedAt,
    );
    if (heard.length < need) {
      throw new InvariantBroken(`${by} acknowledged ${memoryId} without a majority in reach.`);
    }
    this.acknowledged.add(memoryId);
  }

  /** A read finds what had been acknowledged when it was asked for. */
  read(by: NodeId, acknowledged: readonly string[], has: (memoryId: string) => boolean): void {
    const missing = acknowledged.find((memoryId) => !has(memoryId));
    if (missing === undefined) return;
    throw new InvariantBroken(`${by} answers a read without ${missing}, acknowledged before it.`);
  }

  /** What was acknowledged is there. */
  nothingLost(node: NodeId, has: (memoryId: string) => boolean): void {
    for (const memoryId of this.acknowledged) {
      if (!has(memoryId)) {
        throw new InvariantBroken(`${node} has lost ${memoryId}, which was acknowledged.`);
      }
    }
  }
}
