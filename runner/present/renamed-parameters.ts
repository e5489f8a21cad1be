// Reads a journal that was begun before a parameter of its page was renamed.
import type { Runbook } from '../model/runbook.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { Progress } from './resume.ts';

/** The earlier page may have used today's name for something else, such as a loop. That value is dropped. */
export function dropReusedNames(
  progress: Progress,
  entries: readonly JournalEntry[],
  page: Pick<Runbook, 'sha256' | 'runbook'>,
): Progress {
  if (progress.started.sha256 === page.sha256) return progress;
  const today = (page.runbook?.parameters ?? []).map(({ name }) => name);
  const noted = listParameters(entries);
  const firstGone = noted.findIndex((name) => !today.includes(name));
  if (firstGone < 0) return progress;
  // A rollback notes all that it inherits as parameters, the real ones first.
  const first = progress.started.rollback ? noted.slice(0, firstGone) : noted;
  const resumed = entries.findIndex(({ kind }) => kind === 'resumed');
  const real = [...first, ...(resumed < 0 ? [] : listParameters(entries.slice(resumed)))];
  const isKept = (name: string): boolean => real.includes(name) || !today.includes(name);
  const variables = Object.entries(progress.variables).filter(([name]) => isKept(name));
  return {
    ...progress,
    variables: Object.fromEntries(variables),
    secrets: progress.secrets.filter(isKept),
    lost: { ...progress.lost, variables: progress.lost.variables.filter(isKept) },
  };
}

function listParameters(entries: readonly JournalEntry[]): readonly string[] {
  return entries.flatMap((entry) =>
    entry.kind === 'variable' && entry.source === 'parameter' ? entry.name : [],
  );
}
