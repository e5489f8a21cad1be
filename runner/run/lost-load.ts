// Decides what an undo may rely on if its change has loaded variables, as with `source`, and has then lost its shell.
import type { Step } from '../model/runbook.ts';
import { assignedNames } from '../model/step-variables.ts';
import type { Bindings } from '../plan/walk/state.ts';

/** Returns whether the change loads variables that its undo does not load again with the same command. */
export function reliesOnLoad({ shell, undo }: Step): boolean {
  if (undo === undefined) return false;
  return (shell?.loaders ?? []).some((loader) => !undo.shell?.loaders?.includes(loader));
}

/** Returns the variables whose last known values the load may have replaced, and that the undo does not set itself. */
export function listStaleNames({ undo }: Step, known: Bindings): readonly string[] {
  const own = ['PWD', ...assignedNames(undo ?? {})];
  return Object.keys(known).filter((name) => known[name] !== null && !own.includes(name));
}
