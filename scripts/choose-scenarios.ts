// Prints the scenarios that `.ci/run` runs on machines, one a line. Standard error says how much they cover.
import { existsSync, readFileSync } from 'node:fs';
import { parseRecord } from '../runner/index.ts';
import { chooseCovering } from './test/covering.ts';
import { records } from './verify/record.ts';

/** This is the sum of recorded times. Two scenarios run at once on two cores, so they take about half of it. */
const budgetMs = 970_000;

const { file } = records.scenarios;
const runs = parseRecord(file, readFileSync(file, 'utf8'));
const { files, ms, reached, reachable } = chooseCovering(runs, budgetMs, existsSync);
if (files.length === 0) throw new Error(`\`${file}\` has no passing scenario to choose`);
const share = Math.round((100 * reached) / reachable);
console.error(
  `${files.length} scenarios, recorded at ${Math.round(ms / 1000)} s, reach ${reached} of the ${reachable} steps and rows that all passing scenarios reach (${share}%).`,
);
console.log(files.join('\n'));
