// Prints the scenarios that `.ci/run` runs on machines, one a line. Standard error says how much they cover.
import { existsSync, readFileSync } from 'node:fs';
import { parseRecord, parseRunbook, type RecordedRun } from '../runner/index.ts';
import { chooseCovering } from './test/covering.ts';
import { records } from './verify/record.ts';

/** This is the sum of recorded times. Two scenarios run at once on two cores, so they take about half of it. */
const budgetMs = 970_000;

const stepsByPage = new Map<string, ReadonlySet<string>>();

function listSteps(path: string): ReadonlySet<string> {
  const known = stepsByPage.get(path);
  if (known) return known;
  const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const { sections } = parseRunbook({ path, text }).runbook;
  const ids = new Set(sections.flatMap(({ steps }) => steps.map(({ id }) => id)));
  stepsByPage.set(path, ids);
  return ids;
}

/** A run of an earlier version of a page must not be chosen for steps that are gone. */
function dropRemovedSteps(run: RecordedRun): RecordedRun {
  const pages = Object.entries(run.pages).map(([path, page]) => [
    path,
    { ...page, steps: page.steps.filter(({ id }) => listSteps(path).has(id)) },
  ]);
  return { ...run, pages: Object.fromEntries(pages) };
}

const { file } = records.scenarios;
const runs = parseRecord(file, readFileSync(file, 'utf8')).map(dropRemovedSteps);
const { files, ms, reached, reachable } = chooseCovering(runs, budgetMs, existsSync);
if (files.length === 0) throw new Error(`\`${file}\` has no passing scenario to choose`);
const share = Math.round((100 * reached) / reachable);
console.error(
  `${files.length} scenarios, recorded at ${Math.round(ms / 1000)} s, reach ${reached} of the ${reachable} steps and rows that all passing scenarios reach (${share}%).`,
);
console.log(files.join('\n'));
