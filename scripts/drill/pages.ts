/** Which pages rehearse which alerts: those with a step that waits for the alert. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLastDrills } from '../../src/data/drills.ts';

export type DrillPage = {
  /** Path of the page, relative to the project. */
  readonly file: string;
  /** The branch whose steps wait; undefined for the main path. */
  readonly branch: string | undefined;
  readonly alerts: readonly { readonly alert: string; readonly isBackfilled: boolean }[];
};

const unknownMs = 600_000;
const awaited = /^```bash name=await-(.*)\nengram-ops alert wait (\w+)(.*)/gm;

/** The longest first, by the last results. A drill without one counts as long. */
export function drillPages(root: string): readonly DrillPage[] {
  const last = new Map(
    readLastDrills(root).map(({ alert, deliveredMs, servedMs, resolvedMs }) => [
      alert,
      Math.max(deliveredMs ?? unknownMs, servedMs ?? 0, resolvedMs ?? 0),
    ]),
  );
  const lengthOf = ({ alerts }: DrillPage): number =>
    Math.max(...alerts.map(({ alert }) => last.get(alert) ?? unknownMs));
  return globSync('content/operations/**/*.md', { cwd: root })
    .sort()
    .flatMap((file) => {
      const steps = readFileSync(join(root, file), 'utf8').matchAll(awaited);
      const byBranch = Map.groupBy(steps, ([, words = '']) => /branch=(\S+)/.exec(words)?.[1]);
      return [...byBranch].map(([branch, waits]) => ({
        file,
        branch,
        alerts: waits.map(([, , alert = '', options = '']) => ({
          alert,
          isBackfilled: options.includes('--backfill'),
        })),
      }));
    })
    .sort((left, right) => lengthOf(right) - lengthOf(left));
}
