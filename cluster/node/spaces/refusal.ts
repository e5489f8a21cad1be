/** Why a node did not do what a primary or the coordinator is asked for, as the end of a sentence about that node. */
import type { RefusalReason } from '../../replication/effect.ts';

export const steppedDown = 'stopped being the primary before the write was confirmed';
export const notCoordinator = 'is not the coordinator';
export const noReply = 'did not reply';
export const failedCommand = 'could not process the write';
export const unreachable = 'cannot be reached';

const texts: Readonly<Record<RefusalReason | 'no-copy', string>> = {
  'no-copy': 'has no copy of it',
  'not-primary': 'is not the primary',
  'no-quorum': 'cannot reach a majority of the copies',
  'handing-over': 'is transferring the primary role to another node',
  overloaded: 'has too many unconfirmed writes',
  'change-running': 'is still changing the set of copies',
  pointless: 'has nothing to change',
  lagging: 'has a new copy that has not caught up yet',
  'read-only': 'was forced to be read-only by an operator',
};

/** Anything that is not a known code is returned as it is: a newer release may have codes of its own. */
export function describeRefusal(reason: string): string {
  return Object.hasOwn(texts, reason) ? texts[reason as keyof typeof texts] : reason;
}
