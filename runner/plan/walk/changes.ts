// The list of the changes that a walk has made, and which of them an undo takes back.
import type { Change } from '../../model/change.ts';
import { mayOverwriteCopy } from '../../model/saved-copy.ts';
import { remediesMax } from './finding.ts';
import { listRepeats } from './futility.ts';
import type { Program } from './program.ts';
import { listScopes, type WalkState } from './state.ts';

/**
 * Adds a change to the list, and marks earlier ones whose saved copy it may have overwritten. A resumed walk has the
 * change already if it was begun before, and then the new entry replaces it.
 */
export function addChange(
  program: Program,
  changes: readonly Change[],
  added: Change,
): readonly Change[] {
  const step = program.findChange(added);
  const mayOverwrite = step !== undefined && mayOverwriteCopy(step);
  const earlier = changes
    .filter(({ at }) => at !== added.at)
    .map(
      (change): Change =>
        mayOverwrite && isSameTarget(change, added) ? { ...change, caveat: 'repeated' } : change,
    );
  return [...earlier, added];
}

/** Returns whether two changes are the same step with the same values. */
function isSameTarget(one: Change, other: Change): boolean {
  const describe = ({ file, step, values }: Change) => JSON.stringify([file, step, values]);
  return describe(one) === describe(other);
}

/** Takes values away from a change. What the shell holds under these names is not the change's, so the undo must not get it. */
export function withLostNames(change: Change, lost: readonly string[]): Change {
  if (lost.length === 0) return change;
  const known = Object.entries(change.values).filter(([name]) => !lost.includes(name));
  return { ...change, values: Object.fromEntries(known), lost };
}

/** Returns the change of the step that has just ended, or nothing if that step was no change. */
export function listLastTry({ changes, clock }: WalkState): readonly Change[] {
  return changes.filter(({ at }) => at === clock - 1);
}

/**
 * Returns the changes that *undo* takes back at the current step, newest first. They are those of the remedy that it has
 * just tried, or else those of this turn of a loop, this procedure or this page.
 */
export function listLatestChanges({ stack, changes }: WalkState): readonly Change[] {
  const newest = changes.at(-1)?.at ?? -1;
  const frame = stack.at(-1);
  const starts = [
    listScopes(stack).at(-1)?.since ?? 0,
    ...(frame?.findings ?? []).map(({ at }) => at + 1),
  ];
  const since = starts.findLast((start) => start <= newest);
  if (since === undefined) return [];
  const lastOlder = changes.findLastIndex(({ at }) => at < since);
  return changes.slice(lastOlder + 1).toReversed();
}

/** Returns the changes of every try of the remedy that has just run, newest first. */
export function listVainChanges({ stack, changes }: WalkState): readonly Change[] {
  const findings = stack.at(-1)?.findings ?? [];
  const [first] = findings.length >= remediesMax ? findings : listRepeats(findings);
  return changes.filter(({ at }) => first !== undefined && at > first.at).toReversed();
}

/** Returns whether the walk has made a change that a new run must not make again. */
export function hasLastingChange(program: Program, { changes }: WalkState): boolean {
  return changes.some((change) => program.findChange(change)?.noUndo?.kind !== 'unneeded');
}

/** Returns whether the first of these changes that needs an undo has one. */
export function canUndo(
  program: Program,
  changes: readonly Pick<Change, 'file' | 'step'>[],
): boolean {
  const first = changes
    .map((change) => program.findChange(change))
    .find((step) => step?.noUndo?.kind !== 'unneeded');
  return first?.undo !== undefined;
}

/** Returns whether a second try of these changes would overwrite a copy that the first has saved, and all can be undone first. */
export function needsFreshStart(program: Program, changes: readonly Change[]): boolean {
  const steps = changes.flatMap((change) => program.findChange(change) ?? []);
  const isReversible = steps.every(({ undo, noUndo }) => undo ?? noUndo?.kind === 'unneeded');
  return isReversible && steps.some(mayOverwriteCopy);
}
