// `npm run verify`: runs all scenarios against real clusters, on complete Debian machines if this system supports them.
// A run that has passed, and has not changed since, is reused. `--verbose` prints every step; other arguments, such as
// `--fresh`, are passed to the runner. ENGRAM_TEST_HOSTS=namespaces is faster. `--kubernetes` runs the scenarios on
// Kubernetes instead, and then Compose.
import { execa } from 'execa';
import { verifyOnKubernetes } from './containers/verify.ts';
import { verifyCompose } from './containers/verify-compose.ts';
import { runPages } from './run-pages.ts';

async function chooseHosts(): Promise<string> {
  const prepare = execa({ reject: false, stderr: 'inherit' });
  const { exitCode, stdout } = await prepare('ops/bin/engram-ops', [
    'cluster',
    'prepare',
    '--json',
  ]);
  if (exitCode === 0) return 'machines';
  // Any other exit code: the reason is on standard error, for example that Debian's packages are unreachable.
  const reason = exitCode === 1 ? JSON.parse(stdout).reason : 'they could not be built';
  process.stderr.write(`verify: no machines here (${reason}), so hosts are namespaces or less\n`);
  return 'auto';
}

/** Whether the caller has chosen what standard output gets. */
function choosesOutput(args: readonly string[]): boolean {
  const words = args.flatMap((word) => word.split(/(?<=^--reporter)=/));
  return words.some(
    (word, index) =>
      word === '--verbose' ||
      word === '--json' ||
      (word === '--reporter' && !words[index + 1]?.includes(':')),
  );
}

async function verifyOnHosts(args: readonly string[]): Promise<number> {
  process.stderr.write(
    'verify: the scenarios on Kubernetes are left out; `--kubernetes` runs them\n',
  );
  const hosts = process.env['ENGRAM_TEST_HOSTS'] ?? (await chooseHosts());
  if (hosts !== 'machines')
    process.stderr.write('verify: most incidents need machines, and are left out\n');
  const monitoring = ['prometheus', 'prometheus-alertmanager', 'prometheus-blackbox-exporter'];
  // Machines bring their own.
  const isUnwatched =
    hosts !== 'machines' && (await execa({ reject: false })('which', monitoring)).failed;
  if (isUnwatched)
    process.stderr.write(
      'verify: no Prometheus here, so the runbook for the monitoring is left out\n',
    );
  return await runPages(hosts, [
    ...['content', '--skip-tag', 'kubernetes'],
    ...(hosts === 'machines' ? [] : ['--skip-tag', 'machines']),
    ...(isUnwatched ? ['--skip-tag', 'prometheus'] : []),
    ...args,
  ]);
}

const given = process.argv.slice(2);
const isKubernetes = given.includes('--kubernetes');
const report = isKubernetes ? '.runbook/report.kubernetes.json' : '.runbook/report.json';
const code = await (isKubernetes ? verifyOnKubernetes : verifyOnHosts)([
  ...(choosesOutput(given) ? [] : ['--reporter', 'brief']),
  ...[
    '--report',
    report,
    ...given.filter((word) => word !== '--verbose' && word !== '--kubernetes'),
  ],
]);
const hasReport = code <= 1 && !given.some((word) => /^(--report(=|$)|--help$|-h$)/.test(word));
if (hasReport)
  process.stderr.write(
    `\nTo see these verdicts on the site: npm run dev, then open /status/. They are in ${report}.\n`,
  );
process.exitCode = isKubernetes && code === 0 ? await verifyCompose(given) : code;
