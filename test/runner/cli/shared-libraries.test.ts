// Work and memory must not grow with the square of the pages, when they all lead to each other.
import { expect, test } from 'vitest';
import { collectFiles } from '../../../runner/project/pages/collect-files.ts';
import { loadPages } from '../../../runner/project/pages/load-pages.ts';
import { completeRuns, outlineRuns } from '../../../runner/project/runs/plan-page.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { fence } from './live-page.ts';
import { page } from './run-cli.ts';

const linkTo = (file: string) =>
  page(
    `${fence('bash risk=read-only', `echo ${file}`)}| If it reports | Then |\n| --- | --- |\n| \`bad\` | [Fix](${file}) |\n| anything else | Continue |\n`,
  );

async function loadRing() {
  const ring = { 'b.md': linkTo('c.md'), 'c.md': linkTo('d.md'), 'd.md': linkTo('b.md') };
  const cwd = await scratchFolder({ 'a.md': linkTo('b.md'), ...ring });
  return (await loadPages(collectFiles(['.'], cwd), { cwd, env: {}, template: [] })).pages;
}

test('pages that lead to each other share a library, without those that only lead to them', async () => {
  const libraries = new Set((await loadRing()).map(({ library }) => library));
  expect([...libraries].map((library) => library?.pages.size)).toEqual([4, 3]);
});

test('linked pages are planned only for the runs that are selected', async () => {
  const all = outlineRuns(await loadRing(), {});
  const runs = [...all, ...completeRuns(all.slice(0, 1), {})];
  expect(runs.map(({ plan }) => Object.keys(plan.route?.pages ?? {}).length)).toEqual([
    0, 0, 0, 0, 3,
  ]);
});
