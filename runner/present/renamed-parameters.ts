// Reads a journal that was begun before a parameter of its page was renamed.
import type { Parameter } from '../model/parameter.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { Progress } from './resume.ts';

/** The earlier page may have used today's name for something else, such as a loop. That value is dropped. */
export function renameParameters(
  progress: Progress,
  entries: readonly JournalEntry[],
  parameters: readonly Parameter[],
): Progress {
  const noted = entries.map((entry) =>
    entry.kind === 'variable' && entry.source === 'parameter' ? entry.name : entry.kind,
  );
  const renameOne = (before: Progress, { name, aliases = [] }: Parameter): Progress => {
    const alias = aliases.find((each) => noted.includes(each));
    if (alias === undefined) return before;
    // A rollback notes all that it inherits as parameters, the real ones first.
    const isCurrent =
      noted.slice(0, noted.indexOf(alias)).includes(name) ||
      (noted.includes('resumed') && noted.includes(name, noted.indexOf('resumed')));
    const rename = (key: string): readonly string[] => {
      if (key === (isCurrent ? alias : name)) return [];
      return [key === alias ? name : key];
    };
    const variables = Object.entries(before.variables).flatMap(([key, value]) =>
      rename(key).map((each) => [each, value]),
    );
    return {
      ...before,
      variables: Object.fromEntries(variables),
      secrets: before.secrets.flatMap(rename),
      lost: { ...before.lost, variables: before.lost.variables.flatMap(rename) },
      ...(!isCurrent && { renamed: [...(before.renamed ?? []), name] }),
    };
  };
  return parameters.reduce(renameOne, progress);
}
