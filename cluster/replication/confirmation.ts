/** State of the rounds in which a primary confirms that it still is the primary; see `lease.ts`. */
import type { Tally } from './quorum.ts';

export type Confirmation = {
  /** Number of the newest round; 0 before the first. */
  round: number;
  /** No majority has answered it yet. */
  isOpen: boolean;
  /** When its request was first sent, and last. */
  askedAt: number;
  sentAt: number;
  answered: Tally;
  /** Tokens of the reads that had come when it was sent, and of those that came later. */
  asking: readonly number[];
  waiting: number[];
  /** When the newest round that a majority has answered began, and the voters of that majority. */
  confirmedAt: number;
  confirmedBy: Tally;
};

export function newConfirmation(): Confirmation {
  return {
    round: 0,
    isOpen: false,
    askedAt: Number.NEGATIVE_INFINITY,
    sentAt: Number.NEGATIVE_INFINITY,
    answered: new Map(),
    asking: [],
    waiting: [],
    confirmedAt: Number.NEGATIVE_INFINITY,
    confirmedBy: new Map(),
  };
}

/** Tokens of all reads that wait for a confirmation. */
export function waitingFor({ asking, waiting }: Confirmation): readonly number[] {
  return [...asking, ...waiting];
}
