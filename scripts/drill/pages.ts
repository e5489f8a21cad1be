/** Which pages rehearse which alerts: those with a step that waits for the alert. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export type DrillPage = {
  /** Path of the page, relative to the project. */
  readonly file: string;
  /** The branch whose steps wait; undefined for the main path. */
  readonly branch: string | undefined;
  /** The sum of the deadlines of its waits. */
  readonly minutes: number;
  readonly alerts: readonly { readonly alert: string; readonly isBackfilled: boolean }[];
};

const awaited = /^```bash name=await-(.*)\nengram-ops alert wait (\w+)(.*)/gm;

/** The longest first. */
export function drillPages(root: string): readonly DrillPage[] {
  return globSync('content/operations/**/*.md', { cwd: root })
    .sort()
    .flatMap((file) => {
      const steps = readFileSync(join(root, file), 'utf8').matchAll(awaited);
      const byBranch = Map.groupBy(steps, ([, words = '']) => /branch=(\S+)/.exec(words)?.[1]);
      return [...byBranch].map(([branch, waits]) => ({
        file,
        branch,
        minutes: waits.reduce(
          (sum, [step]) => sum + Number(/--within (\d+)m/.exec(step)?.[1] ?? 5),
          0,
        ),
        alerts: waits.map(([, , alert = '', options = '']) => ({
          alert,
          isBackfilled: options.includes('--backfill'),
        })),
      }));
    })
    .sort((left, right) => right.minutes - left.minutes);
}
