// `npm start`: executes the six core procedures and one incident, builds the site with their verdicts, and serves it.

import { parseArgs } from 'node:util';
import { execa } from 'execa';
import pc from 'picocolors';
import { docsPath } from '../ops/cli/docs.ts';
import { firstScenarios } from './first-scenarios.ts';
import { runPages } from './run-pages.ts';

const report = '.runbook/report.json';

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

/** Says nothing unless it fails, apart from the seconds on a terminal. */
async function buildSite(): Promise<boolean> {
  const begin = performance.now();
  const seconds = (): string => `${Math.round((performance.now() - begin) / 1000)} s`;
  const show = (text: string) => process.stdout.isTTY && process.stdout.write(`\r\x1b[2K${text}`);
  const timer = setInterval(() => show(pc.dim(`  … ${seconds()}`)), 1000);
  const { failed, all } = await execa('astro', ['build', '--force'], {
    env: { ASTRO_TELEMETRY_DISABLED: '1' },
    stdin: 'ignore',
    all: true,
    reject: false,
  });
  clearInterval(timer);
  show('');
  if (failed) console.error(`${all}\n\nThe site could not be built.`);
  else console.log(`${pc.green('✓')} in dist/  ${pc.dim(seconds())}`);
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
console.log(pc.bold(`Executing ${firstScenarios.length} runbooks, each on its own cluster`));
const code = await runPages(hosts, [
  ...[...firstScenarios, '--reporter', 'brief', '--report', report],
  ...(fresh ? ['--fresh'] : []),
]);
// A page that fails is shown on the site, but a refused or interrupted run has nothing to show.
if (![0, 1, 3].includes(code)) process.exit(code);
console.log(pc.bold('Building the site with these verdicts'));
if (!(await buildSite())) process.exit(3);
console.log(
  process.stdin.isTTY && process.stdout.isTTY
    ? `The site is at ${pc.cyan(await serveSite())} until you press Ctrl-C.`
    : `\`npm run preview\` serves the site at http://localhost:4321${docsPath}/status/`,
);
console.log('To prove every runbook against all its scenarios, on Debian machines: npm run verify');
process.exitCode = code;
