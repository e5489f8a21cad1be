// `npm run drill`: makes the faults of the alerts' pages in clusters that Prometheus watches with the shipped rules, and
// follows each alert from the fault to the receiver, the page, the fix and the end.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir, totalmem } from 'node:os';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { type DrillResult, drillsPath, readDrills } from '../src/data/drills.ts';
import { openLinks } from './drill/links.ts';
import { type DrillPage, drillPages } from './drill/pages.ts';
import { worstOf } from './drill/result.ts';
import { runPage } from './drill/run-page.ts';
import { resultTable } from './drill/table.ts';

const root = resolve(import.meta.dirname, '..');
/** A cluster with its monitoring needs 7 % of a core, and less than a gigabyte. */
const lanes = Math.min(10 * availableParallelism(), Math.ceil(totalmem() / 1e9));

const command = new Command('npm run drill --')
  .argument('[alerts...]', 'such as EngramNodeDown; default: all')
  .option('--repeat <count>', 'run each drill this often, and keep the worst times', readCount, 1)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const wanted = command.args;
const { repeat } = command.opts<{ repeat: number }>();
const all = drillPages(root);
const names = all.flatMap(({ alerts }) => alerts.map(({ alert }) => alert));
const unknown = wanted.filter((alert) => !names.includes(alert));
if (unknown.length > 0) {
  const known = names.join(', ');
  process.stderr.write(`drill: no page rehearses ${unknown.join(', ')}; there are ${known}\n`);
  process.exit(2);
}
const pages = all.filter(
  ({ alerts }) => wanted.length === 0 || alerts.some(({ alert }) => wanted.includes(alert)),
);
process.stderr.write(`drill: ${pages.length} pages, ${lanes} at a time; each takes minutes\n`);

const folder = mkdtempSync(join(tmpdir(), 'engram-drill-'));
const results: DrillResult[] = [];
// Clusters that keep starting slow down the others, and an alert on latency then never ends. So rounds do not overlap,
// unless they can all start at once.
const together = Math.max(1, Math.floor(lanes / pages.length));
for (let left = repeat; left > 0; left -= together) {
  if (repeat > together) process.stderr.write(`drill: ${repeat - left} of ${repeat} rounds done\n`);
  await runAll(Array.from({ length: Math.min(left, together) }, () => pages).flat());
}
if (results.every(({ problems }) => problems.length === 0)) rmSync(folder, { recursive: true });
else process.stderr.write(`drill: reports, notifications and samples are in ${folder}\n`);

const links = results.flatMap(({ link }) => (link === null ? [] : [link]));
const opened = await openLinks(links);
const judged = worstOf(results.map((result) => withPage(result)));
const others = readDrills(root).filter((old) => !judged.some(({ alert }) => alert === old.alert));
mkdirSync(join(root, '.runbook'), { recursive: true });
writeFileSync(join(root, drillsPath), `${JSON.stringify([...others, ...judged], null, 2)}\n`);
console.log(resultTable(judged));
process.exitCode = judged.some(({ problems }) => problems.length > 0) ? 1 : 0;

async function runAll(waiting: DrillPage[]): Promise<void> {
  await Promise.all(
    Array.from({ length: lanes }, async () => {
      for (let page = waiting.shift(); page !== undefined; page = waiting.shift()) {
        const done = await runPage(root, page, mkdtempSync(join(folder, 'run-')));
        results.push(...done);
        for (const { alert, problems, deliveredMs } of done)
          process.stderr.write(
            `drill: ${alert} ${problems.length === 0 ? `passed, delivered after ${Math.round((deliveredMs ?? 0) / 1_000)} s` : `FAILED: ${problems.join('; ')}`}\n`,
          );
      }
    }),
  );
}

function readCount(text: string): number {
  if (/^[1-9]\d?$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a number from 1 to 99.');
}

/** The link must lead to the page whose steps have just mended the fault. */
function withPage(result: DrillResult): DrillResult {
  const target = result.link === null ? undefined : opened.get(result.link);
  if (target === undefined) return result;
  const expected = `/${result.file.replace(/^content\//, '').replace(/\.md$/, '')}/`;
  const problems = [
    ...result.problems,
    ...(target.path === expected ? [] : [`its link leads to ${target.path}`]),
    ...(target.isFilled ? [] : ['its link fills in no value']),
  ];
  return { ...result, problems };
}
