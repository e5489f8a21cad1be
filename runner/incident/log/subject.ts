// Says whether a link or a page belongs to an incident. An incident has one subject, so nothing joins it with other values.
import type { Values } from '../../plan/walk/state.ts';
import type { EntryOf } from './entries.ts';
import { findParameter } from './needs.ts';
import { isOver, listUnfinished } from './progress.ts';
import type { Replay } from './replay.ts';
import { omitAnswers } from './suggestions.ts';

/** Returns whether a link to the page `file` changes no value that the incident has. It may add one, or choose a tab. */
export function agreesWith({ library, cursor }: Replay, file: string, values: Values): boolean {
  return Object.entries(values).every(
    ([name, value]) =>
      (cursor.variables[name] ?? value) === value ||
      findParameter(library.getPage(file), name)?.choices !== undefined,
  );
}

/** Returns the entries for those values of a link that the incident does not have yet. */
export function listLinkedValues(
  { library, cursor }: Replay,
  file: string,
  values: Values,
): readonly Omit<EntryOf<'value'>, 'at'>[] {
  return Object.entries(omitAnswers(library.getPage(file), values))
    .filter(([name, value]) => cursor.variables[name] !== value)
    .map(([name, value]) => ({ kind: 'value', file, name, value, isLinked: true }));
}

/** Returns whether it is planned work that has begun, is not closed, and has steps left, also for another day. */
export function isOpenWork(replay: Replay): boolean {
  const { incident, visits } = replay;
  if (incident.alert || visits.length === 0 || incident.entries.at(-1)?.kind === 'close')
    return false;
  return !isOver(replay) || listUnfinished(replay).some(({ state }) => state !== 'skipped');
}
