// The commands of a journal that are on no page, because the operator has typed them.
import type { EntryOf } from '../../log/entries.ts';
import type { Journal } from '../../log/journal.ts';

export interface TypedCommand extends EntryOf<'command'> {
  /** Absent: the run was killed while the command ran. */
  readonly result: EntryOf<'output'> | undefined;
}

export function listTypedCommands({ entries }: Journal): readonly TypedCommand[] {
  const results = entries.filter((entry) => entry.kind === 'output');
  return entries
    .filter((entry) => entry.kind === 'command')
    .map((entry) => ({ ...entry, result: results.find(({ name }) => name === entry.name) }));
}

/** Returns those that are not known to only read. No undo takes them back. */
export function listTypedChanges(journal: Journal): readonly TypedCommand[] {
  return listTypedCommands(journal).filter(({ mayChange }) => mayChange);
}
