// The scenarios of this repository, for drills and exercises.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseRunbook } from '../runner/index.ts';

export type Incident = {
  /** Path of the scenario, relative to the project. */
  readonly file: string;
  readonly title: string;
  readonly alert: string;
  /** It is the one that `npm run drill` takes for its alert. */
  readonly isDrill: boolean;
  /** A person can mend it from the operator's shell alone. */
  readonly isExercise: boolean;
};

/** Those that begin with an alert, by file. */
export function incidents(root: string): readonly Incident[] {
  return globSync('content/_scenarios/**/*.md', { cwd: root })
    .sort()
    .flatMap((file) => {
      const { runbook } = parseRunbook({ path: file, text: readFileSync(join(root, file)) });
      const { alert, tags = [], fixture, ends, rollback } = runbook.scenario ?? {};
      if (alert === undefined) return [];
      return {
        file,
        title: runbook.title,
        alert,
        isDrill: tags.includes('drill'),
        isExercise:
          fixture === 'cluster' &&
          ends === 'mended' &&
          !rollback &&
          !runbook.sections.some(({ title }) => title === 'By hand'),
      };
    });
}
