// Says which secrets `--undo` has to ask for.
import type { Io } from '../../system/io.ts';
import { listChangesInEffect } from './journal/changes.ts';
import type { Found } from './journal/find.ts';
import { PrivateValues } from './journal/private-values.ts';
import { withheld } from './journal/step-entries.ts';
import { createRecall, recallAll } from './journal/undo-values.ts';

/** Returns the secrets that an undo asks for: those that the operator has given, and captures that it cannot get otherwise. */
export function listSecretsForUndo(found: Found, env: Io['env']): readonly string[] {
  const recall = createRecall(new PrivateValues(found.start, env), () => undefined);
  const known = listChangesInEffect(found).map(({ change }) => recallAll(change, recall));
  return found.shell.secrets.filter(
    (name) =>
      found.entries.some((entry) => entry.kind === 'value' && entry.name === name) ||
      known.some((values) => values[name] === withheld),
  );
}
