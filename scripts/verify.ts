// `npm run verify`: runs all runbooks against real clusters, on complete Debian machines if this system supports them.
// Arguments are passed to the runner. ENGRAM_TEST_HOSTS=namespaces is faster.
import { execa } from 'execa';

const run = execa({ stdio: 'inherit', reject: false });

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

const hosts = process.env['ENGRAM_TEST_HOSTS'] ?? (await chooseHosts());
if (hosts !== 'machines')
  process.stderr.write(
    'verify: pages that begin with a bare Debian need machines and are left out\n',
  );
const monitoring = ['prometheus', 'prometheus-alertmanager', 'prometheus-blackbox-exporter'];
// Machines bring their own.
const isUnwatched =
  hosts !== 'machines' && (await execa({ reject: false })('which', monitoring)).failed;
if (isUnwatched)
  process.stderr.write(
    'verify: no Prometheus here, so the runbook for the monitoring is left out\n',
  );
// On a terminal, Ctrl-C reaches the runner too. If this process ended first, the runner would skip its teardown.
if (process.stdin.isTTY) process.on('SIGINT', () => undefined);
const { exitCode } = await run(
  'sh',
  [
    // Machines serve one runbook after the other, and end with the runner.
    ...['-c', 'ENGRAM_TEST_REUSE_WHILE=$$ exec node "$@"', 'verify'],
    ...['runner/cli/main.ts', 'run', 'content', '--jobs', 'auto'],
    ...(hosts === 'machines' ? [] : ['--skip-tag', 'machines']),
    ...(isUnwatched ? ['--skip-tag', 'prometheus'] : []),
    ...['--report', '.runbook/report.json', ...process.argv.slice(2)],
  ],
  { env: { ENGRAM_TEST_HOSTS: hosts } },
);
process.exitCode = exitCode ?? 3;
