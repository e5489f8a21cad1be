// `npm run drill`: makes the cause of a scenario in a cluster that Prometheus watches with the shipped rules, and follows
// its alert from the fault to the receiver, the page, the fix and the end.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir, totalmem } from 'node:os';
import { join, resolve } from 'node:path';
import { Command, InvalidArgumentError } from 'commander';
import { siteOptions } from '../src/site-options.ts';
import { type DrillResult, drillsPath, readDrills, readLastDrills } from '../starlight/index.ts';
import { openLinks } from './drill/links.ts';
import { worstOf } from './drill/result.ts';
import { runScenario } from './drill/run-scenario.ts';
import { resultTable } from './drill/table.ts';
import { type Incident, incidents } from './scenarios.ts';

const root = resolve(import.meta.dirname, '..');
/** A cluster of machines with its monitoring and a client needs a quarter of a core, and a gigabyte. */
const lanes = Math.min(4 * availableParallelism(), Math.ceil(totalmem() / 1.5e9));

const command = new Command('npm run drill --')
  .argument(
    '[alerts...]',
    'such as EngramNodeDown, or files of scenarios; default: one for each alert',
  )
  .option('--repeat <count>', 'run each drill this often, and keep the worst times', readCount, 1)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const wanted = command.args;
const { repeat } = command.opts<{ repeat: number }>();
const all = incidents(root);
const isNamed = (incident: Incident, word: string): boolean =>
  (incident.isDrill && word === incident.alert) || resolve(word) === join(root, incident.file);
const unknown = wanted.filter((word) => !all.some((incident) => isNamed(incident, word)));
if (unknown.length > 0) {
  const known = [...new Set(all.map(({ alert }) => alert))].sort().join(', ');
  process.stderr.write(
    `drill: ${unknown.join(', ')} is no alert, and no scenario with one; the alerts are ${known}\n`,
  );
  process.exit(2);
}
const last = readLastDrills(root, siteOptions.shippedDrills);
/** A drill without a result counts as long. */
const lengthOf = ({ alert }: Incident): number => {
  const { deliveredMs, resolvedMs } = last.find((result) => result.alert === alert) ?? {};
  return Math.max(deliveredMs ?? 600_000, resolvedMs ?? 0);
};
const chosen = all
  .filter((one) => (wanted.length === 0 ? one.isDrill : wanted.some((word) => isNamed(one, word))))
  .sort((left, right) => lengthOf(right) - lengthOf(left));
// Linux shares the processors by session, and the nodes of a cluster in namespaces have only one: beside machines, they
// would starve. See "The autogroup feature" in https://man7.org/linux/man-pages/man7/sched.7.html
const hasMachines = chosen.some(({ needsMachines }) => needsMachines);
process.stderr.write(`drill: ${chosen.length} scenarios, ${lanes} at a time; each takes minutes\n`);

const folder = mkdtempSync(join(tmpdir(), 'engram-drill-'));
const results: DrillResult[] = [];
// Clusters that keep starting slow down the others, and an alert on latency then never ends. So rounds do not overlap,
// unless they can all start at once.
const together = Math.max(1, Math.floor(lanes / chosen.length));
for (let left = repeat; left > 0; left -= together) {
  if (repeat > together) process.stderr.write(`drill: ${repeat - left} of ${repeat} rounds done\n`);
  const round = Array.from({ length: Math.min(left, together) }, () => chosen).flat();
  // Beside the others, every node is slow.
  const isOnLatency = ({ alert }: Incident): boolean => alert.includes('Latency');
  await runAll(round.filter(isOnLatency));
  await runAll(round.filter((incident) => !isOnLatency(incident)));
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

async function runAll(waiting: Incident[]): Promise<void> {
  await Promise.all(
    Array.from({ length: lanes }, async () => {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
        const hosts = hasMachines && !next.breaksMonitoring ? 'machines' : 'namespaces';
        const result = await runScenario(root, next, hosts, mkdtempSync(join(folder, 'run-')));
        results.push(result);
        const { alert, problems, deliveredMs } = result;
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
    ...(target.path.endsWith(expected) ? [] : [`its link leads to ${target.path}`]),
    ...(target.isFilled ? [] : ['its link fills in no value']),
  ];
  return { ...result, problems };
}
