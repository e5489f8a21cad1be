// Observations for the tests of the pure rules.
import { Failure } from '../../../ops/cli/failure.ts';

export const fresh = { isBegun: false, isMarked: false };
export const begun = { isBegun: true, isMarked: true };

export function member(id, changes = {}) {
  return { id, state: 'alive', version: '0.1.0', startedAt: 'first', isDrained: false, ...changes };
}

/** `members` has the changes of each node, by its id. */
export function clusterOf(members = { a: {}, b: {}, c: {} }, changes = {}) {
  return {
    id: 'ours',
    hasMajority: true,
    copies: 3,
    members: Object.entries(members).map(([id, own]) => member(id, own)),
    removed: [],
    shortSpaces: [],
    ...changes,
  };
}

/** Each task as its kind, followed by its node if it has one. */
export function kindsOf({ tasks }): string[] {
  return tasks.map(({ kind, node }) => (node ? `${kind} ${node}` : kind));
}

/** All that a refusal prints, on one line. */
export function refusalOf(plan: () => unknown): string {
  try {
    plan();
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return [error.message, ...error.details, error.hint].filter(Boolean).join(' | ');
  }
  return 'not refused';
}
