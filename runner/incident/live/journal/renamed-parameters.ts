// Reads a journal that was begun before a parameter of its page was renamed.

import type { Runbook } from '../../../model/runbook.ts';
import type { Entry } from '../../log/entries.ts';
import type { Journal } from '../../log/journal.ts';
import type { SavedShell } from './replay.ts';

/** The earlier page may have used today's name for something else, such as a loop. That value is dropped. */
export function dropReusedNames(
  shell: SavedShell,
  { start, entries }: Journal,
  page: Pick<Runbook, 'sha256' | 'runbook'>,
): SavedShell {
  if (start.witness.sha256 === page.sha256) return shell;
  const today = (page.runbook?.parameters ?? []).map(({ name }) => name);
  const noted = listParameters(entries);
  const firstGone = noted.findIndex((name) => !today.includes(name));
  if (firstGone < 0) return shell;
  // A rollback notes all that it inherits as parameters, the real ones first.
  const first = start.rollback ? noted.slice(0, firstGone) : noted;
  const resumed = entries.findIndex(({ kind }) => kind === 'resume');
  const real = [...first, ...(resumed < 0 ? [] : listParameters(entries.slice(resumed)))];
  const isKept = (name: string): boolean => real.includes(name) || !today.includes(name);
  const variables = Object.entries(shell.variables).filter(([name]) => isKept(name));
  return {
    ...shell,
    variables: Object.fromEntries(variables),
    secrets: shell.secrets.filter(isKept),
    lost: { ...shell.lost, variables: shell.lost.variables.filter(isKept) },
  };
}

function listParameters(entries: readonly Entry[]): readonly string[] {
  return entries.flatMap((entry) =>
    entry.kind === 'value' && entry.source === 'parameter' ? entry.name : [],
  );
}
