// Plays runs that have just ended, before they are in the record.
import type { RunReport } from '../../../runner/index.ts';
import { readLibrary } from '../../site/support/library.ts';
import { playRun } from './play.ts';
import { nameRun } from './recorded-runs.ts';

const library = readLibrary();

/** Says for each run that has passed where the browser leaves its path. */
export async function listDifferences({ runbooks }: RunReport): Promise<readonly string[]> {
  const differences: string[] = [];
  for (const { trace, ...run } of runbooks.filter(({ outcome }) => outcome === 'pass')) {
    const { difference } = trace
      ? await playRun(library, { ...run, trace }, 'whole')
      : { difference: 'it has no trace' };
    if (difference !== undefined) differences.push(`${nameRun(run)}, ${difference}`);
  }
  return differences;
}
