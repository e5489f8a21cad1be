// `npm start`: executes the six core procedures and one incident, builds the site with their verdicts, and serves it.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { parseArgs, styleText } from 'node:util';
import { execa } from 'execa';
import { docsPath, docsUrl } from '../ops/cli/docs.ts';
import { buildPublishedSite } from './build-site.ts';
import { firstScenarios } from './first-scenarios.ts';
import { runPages } from './run-pages.ts';
import { formatResult, showSeconds } from './start/progress.ts';
import { summarizeRuns } from './start/summary.ts';

const report = '.runbook/report.json';
const details = '.runbook/report.txt';

const usage = `Usage: npm start [-- --fresh]

Executes the six core procedures and one incident against test clusters, and builds the site with their verdicts.
On a terminal, it then serves the site until Ctrl-C.

  --fresh  also execute pages that have passed, and have not changed since
`;

function readOptions(): { readonly fresh?: boolean } {
  try {
    const { values } = parseArgs({
      options: { fresh: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } },
    });
    if (!values.help) return values;
    process.stdout.write(usage);
    return process.exit(0);
  } catch (error) {
    process.stderr.write(`error: ${(error as Error).message}\n\n${usage}`);
    return process.exit(2);
  }
}

/**
 * Namespaces need no image, and loopback addresses do not even need their tools. Loopback does not protect the user's
 * files, so only these few runbooks of our own fall back to it without being told to.
 */
async function quickestHosts(): Promise<string> {
  const trial =
    'command -v ip && command -v nsenter && { command -v nft || test -x /usr/sbin/nft; }';
  const { failed } = await execa('sh', ['-c', trial], { reject: false });
  return failed ? 'loopback' : 'namespaces-or-loopback';
}

/** Returns the runner's exit code. The details are printed only if something has not passed. */
async function runFirstScenarios(hosts: string, isFresh: boolean): Promise<number> {
  // A run that is refused writes neither.
  for (const file of [report, details]) rmSync(file, { force: true });
  const reporters = ['--reporter', 'tap', '--reporter', `brief:${details}`, '--report', report];
  const args = [...firstScenarios, ...reporters, ...(isFresh ? ['--fresh'] : [])];
  const code = await showSeconds((print) =>
    runPages(hosts, args, {
      onLine(line) {
        const result = formatResult(line);
        if (result !== undefined) print(result);
      },
    }),
  );
  if (code !== 0 && existsSync(details)) console.log(`\n${readFileSync(details, 'utf8')}`);
  if (existsSync(report)) console.log(summarizeRuns(JSON.parse(readFileSync(report, 'utf8'))));
  return code;
}

/** Says nothing unless it fails. */
async function buildSite(): Promise<boolean> {
  const address = process.env['SITE_URL'] ?? docsUrl;
  const { failed, all } = await showSeconds(() => buildPublishedSite(address));
  if (failed) console.error(`${all}\n\nThe site could not be built.`);
  return !failed;
}

/** The server keeps this process alive. */
async function serveSite(): Promise<string> {
  process.env['ASTRO_TELEMETRY_DISABLED'] = '1';
  const { preview } = await import('astro');
  const { port, stop } = await preview({ logLevel: 'error' });
  process.once('SIGINT', () => void stop());
  return `http://localhost:${port}${docsPath}/status/`;
}

const { fresh } = readOptions();
const hosts = process.env['ENGRAM_TEST_HOSTS'] ?? (await quickestHosts());
console.log(
  styleText('bold', `Executing ${firstScenarios.length} runbooks, each on its own cluster`),
);
const code = await runFirstScenarios(hosts, fresh === true);
// A page that fails is shown on the site, but a refused or interrupted run has nothing to show.
if (![0, 1, 3].includes(code)) process.exit(code);
console.log(styleText('bold', '\nBuilding the site with these results'));
if (!(await buildSite())) process.exit(3);
console.log(
  process.stdin.isTTY && process.stdout.isTTY
    ? `The site is at ${styleText('cyan', await serveSite())} until you press Ctrl-C.`
    : `\`npm run preview\` serves the site at http://localhost:4321${docsPath}/status/`,
);
process.exitCode = code;
