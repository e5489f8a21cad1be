// Decides what an undo may rely on if its change has loaded variables, as with `source`, and has then lost its shell.
import type { Step } from '../model/runbook.ts';
import { assignedNames } from '../model/step-variables.ts';
import { readCommands } from '../page/check/shell/commands.ts';
import { isLoader } from '../page/check/shell/loaders.ts';
import type { Bindings } from '../plan/walk/state.ts';

/** Returns whether the change loads variables that its undo does not load again with the same command. */
export function reliesOnLoad({ language, code, undo }: Step): boolean {
  if (undo === undefined || language !== 'shell') return false;
  const repeated = undo.language === 'shell' ? listLoaders(undo.code) : [];
  return listLoaders(code).some((loader) => !repeated.includes(loader));
}

/** Returns the variables whose last known values the load may have replaced, and that the undo does not set itself. */
export function listStaleNames({ undo }: Step, known: Bindings): readonly string[] {
  const own = ['PWD', ...assignedNames(undo?.code ?? '')];
  return Object.keys(known).filter((name) => known[name] !== null && !own.includes(name));
}

function listLoaders(code: string): readonly string[] {
  return readCommands(code)
    .filter(isLoader)
    .map(({ words }) => words.map(({ text }) => text).join(' '));
}
