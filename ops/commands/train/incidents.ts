// The scenarios of this repository, for drills and exercises.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import * as z from 'zod';

const frontMatter = z.object({
  title: z.string(),
  scenario: z
    .object({
      alert: z.string(),
      tags: z.array(z.string()),
      fixture: z.string(),
      ends: z.union([z.string(), z.array(z.string())]),
      rollback: z.boolean(),
    })
    .partial(),
});

export type Exercise = {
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
export function incidents(root: string): readonly Exercise[] {
  return globSync('content/_scenarios/**/*.md', { cwd: root })
    .sort()
    .flatMap((file) => {
      const text = readFileSync(join(root, file), 'utf8');
      const { title, scenario } = frontMatter.parse(parse(text.split(/^\uFEFF?---$/m)[1] ?? ''));
      const { alert, tags = [], fixture, ends = 'mended', rollback } = scenario;
      if (alert === undefined) return [];
      return {
        file,
        title,
        alert,
        isDrill: tags.includes('drill'),
        isExercise:
          fixture === 'cluster' &&
          ['mended', 'fixed'].includes(`${ends}`) &&
          !rollback &&
          !/^## By hand$/m.test(text),
      };
    });
}
