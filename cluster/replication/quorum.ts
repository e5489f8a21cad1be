/** Whether the copies that agree to something are enough. */
import type { NodeId } from '../model/ids.ts';
import { majorityOf } from '../model/space.ts';

/** The copies that agree; false for one that is filling (`refill.ts`). */
export type Tally = Map<NodeId, boolean>;

/**
 * A majority of the voters, whose filled copies alone share a member with every other majority. With an odd number of
 * voters a filling copy thus counts for nothing. With an even number it can complete a half that is filled: otherwise
 * one of two copies could never be filled again.
 */
export function isQuorum(voters: readonly NodeId[], tally: Tally): boolean {
  const majority = majorityOf(voters.length);
  const agreeing = voters.filter((node) => tally.has(node));
  const filled = agreeing.filter((node) => tally.get(node) === true);
  return agreeing.length >= majority && filled.length > voters.length - majority;
}
