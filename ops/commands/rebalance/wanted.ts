// Which rebalance a command waits for, and its progress according to the status of the newest one. Pure functions.
import type { ResponseOf } from '../../../cluster/contract.ts';
import { Failure } from '../../cli/failure.ts';

type Status = ResponseOf<'getRebalanceStatus'>;

export type Wanted =
  /** The newest rebalance. */
  | { readonly kind: 'newest' }
  /** The rebalance with this id. */
  | { readonly kind: 'id'; readonly id: string }
  /** The first rebalance after the one with this id; null: the first one ever. */
  | { readonly kind: 'after'; readonly id: string | null };

/**
 * open: in progress. over: complete or failed. absent: no such rebalance yet, also if the queried node lags behind the
 * coordinator.
 */
export type RebalanceStage = 'open' | 'over' | 'absent';

export function progressOf(
  wanted: Wanted,
  { rebalance_id, state }: Pick<Status, 'rebalance_id' | 'state'>,
): RebalanceStage {
  if (rebalance_id === null || !fits(wanted, rebalance_id)) return 'absent';
  return state === 'in_progress' || state === 'stuck' ? 'open' : 'over';
}

function fits(wanted: Wanted, id: string): boolean {
  switch (wanted.kind) {
    case 'newest':
      return true;
    case 'id':
      return id === wanted.id;
    case 'after':
      return id !== wanted.id;
  }
}

/** Reads the command's options: at most one of them. `--after none` is for a cluster without an earlier rebalance. */
export function readWanted({
  id,
  after,
}: {
  readonly id?: string;
  readonly after?: string;
}): Wanted {
  if (id !== undefined && after !== undefined) {
    throw new Failure('usage', 'Unexpected --id together with --after, expected one of them');
  }
  for (const [option, value] of Object.entries({ '--id': id, '--after': after })) {
    // An empty id probably comes from an unset shell variable, so it must not match every rebalance.
    if (value === '') throw new Failure('usage', `Unexpected empty ${option}, expected an id`);
  }
  if (id !== undefined) return { kind: 'id', id };
  if (after === undefined) return { kind: 'newest' };
  return { kind: 'after', id: after === 'none' ? null : after };
}

/** The rebalance as part of a sentence. */
export function nameOf(wanted: Wanted): string {
  switch (wanted.kind) {
    case 'newest':
      return 'the newest rebalance';
    case 'id':
      return `\`${wanted.id}\``;
    case 'after':
      return wanted.id === null ? 'the first rebalance' : `a rebalance after \`${wanted.id}\``;
  }
}
