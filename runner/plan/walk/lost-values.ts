// Finds the variables that a change has left in doubt, because it did not run to its end.
import type { Step } from '../../model/runbook.ts';
import { assignedNames, exportedNames } from '../../model/step-variables.ts';
import { usedNames } from '../../model/used-names.ts';
import type { Bindings } from './state.ts';

export interface FailedTry {
  /** The values that its undo needs, before and after the try. */
  readonly before: Bindings;
  readonly after: Bindings;
  /** The shell ended during the step, so `after` has only what was known before. */
  readonly isShellLost: boolean;
  /** The variables that the step may set through the functions that it calls. */
  readonly indirect: readonly string[];
}

/**
 * Returns the variables that the undo needs, and that the step should have set but has not. Their values may belong to
 * another host or an earlier step.
 */
export function listLostNames(
  step: Step,
  { before, after, isShellLost, indirect }: FailedTry,
): readonly string[] {
  const { undo, captures } = step;
  if (undo === undefined) return [];
  const needed = new Set([...usedNames(undo), ...exportedNames(step)]);
  return [...needed].filter((name) => {
    const value = after[name] ?? null;
    if (value !== (before[name] ?? null)) return false;
    if (captures.includes(name)) return true;
    if (!assignedNames(step).includes(name) && !indirect.includes(name)) return false;
    return value === null ? isShellLost : !isSpelledOut(step, name, value);
  });
}

/** Returns whether the code assigns this very value, as in `LIMIT=5`. Then an unchanged value is the right one. */
function isSpelledOut({ shell }: Step, name: string, value: string): boolean {
  return (shell?.writes ?? []).some((write) => write.name === name && write.value === value);
}
