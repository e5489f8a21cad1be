// Entry point of `runbook-doctor`.
import { Command, Option } from 'commander';
import packageFile from '../package.json' with { type: 'json' };
import { addHosts, parseUnit } from './commands/arguments.ts';
import { examineHosts, examineService, joinReports } from './commands/doctor.ts';
import { launch, showProgress } from './commands/launch.ts';
import {
  formatMeasured,
  formatMeasuredJson,
  measureHosts,
  parseMeasure,
} from './commands/measure.ts';
import { examineOtherUnit, isOtherKind } from './commands/other-unit.ts';
import { chooseOverviewCode, formatOverview, formatOverviewJson } from './commands/overview.ts';
import {
  chooseExitCode,
  formatServiceReport,
  formatServiceReportJson,
  type ServiceReport,
} from './commands/service-report.ts';
import type { Measure } from './evidence/gauges.ts';
import { createSsh } from './shell/ssh.ts';

type Options = {
  readonly unit?: string;
  readonly measure?: Measure;
  readonly all?: boolean;
  readonly json?: boolean;
};

const help = `
Examples:
  $ runbook-doctor db-a db-b db-c --unit etcd
  $ runbook-doctor web-1 --unit nginx --all
  $ runbook-doctor web-1
  $ runbook-doctor web-1 --measure space:/var

It says more about what has changed on hosts that have run \`runbook-changes install\`.

Exit codes: 0 no finding, and the service was seen to work; 1 a finding; 2 usage error;
3 no finding, but it could not be measured, or no host could be examined.`;

async function printOverview(hosts: readonly string[], options: Options): Promise<void> {
  const overview = await examineHosts(hosts, createSsh(), showProgress).finally(() =>
    showProgress(''),
  );
  const text = options.json
    ? JSON.stringify(formatOverviewJson(overview))
    : formatOverview(overview, options.all === true);
  process.stdout.write(`${text}\n`);
  process.exitCode = chooseOverviewCode(overview);
}

async function printMeasured(
  hosts: readonly string[],
  measure: Measure,
  options: Options,
): Promise<void> {
  showProgress('Measuring for five seconds');
  const all = await measureHosts(hosts, measure, createSsh()).finally(() => showProgress(''));
  const text = options.json
    ? JSON.stringify(formatMeasuredJson(all))
    : all.map((one) => formatMeasured(one, options.all === true)).join('\n\n');
  process.stdout.write(`${text}\n`);
  process.exitCode = all.every(({ gauge }) => gauge.level === 'enough') ? 0 : 1;
}

function examineUnit(name: string, hosts: readonly string[]): Promise<readonly ServiceReport[]> {
  const run = createSsh();
  if (isOtherKind(name)) return examineOtherUnit(name, hosts, run, showProgress);
  return examineService({ hosts, unit: name.replace(/\.service$/, ''), run }, showProgress);
}

async function printReport(hosts: readonly string[], options: Options): Promise<void> {
  if (options.measure) return printMeasured(hosts, options.measure, options);
  if (options.unit === undefined) return printOverview(hosts, options);
  const all = await examineUnit(options.unit, hosts).finally(() => showProgress(''));
  // The last line must not be an all-clear while another instance has a finding, or was not measured.
  const reports = all.toSorted(
    (left, right) =>
      left.findings.length - right.findings.length ||
      left.unmeasured.length - right.unmeasured.length,
  );
  const text = options.json
    ? JSON.stringify(formatServiceReportJson(joinReports(reports)))
    : reports.map((report) => formatServiceReport(report, options.all === true)).join('\n\n');
  process.stdout.write(`${text}\n`);
  process.exitCode = chooseExitCode(joinReports(reports));
}

launch(
  new Command('runbook-doctor')
    .description(
      'Show on one screen what is wrong with a systemd service, and the evidence for its cause. Changes nothing. Needs ssh and sudo.',
    )
    .argument('<host...>', 'all hosts of the service, as ssh knows them', addHosts)
    .option(
      '--unit <name>',
      'the systemd service, socket or timer; without it, show what fills and loads the hosts',
      parseUnit,
    )
    .addOption(
      new Option(
        '--measure <what>',
        'judge one resource as the usual alerts do, and show what uses it: cpu, memory, connections, disk[:NAME], space:MOUNTPOINT or inodes:MOUNTPOINT',
      )
        .argParser(parseMeasure)
        .conflicts('unit'),
    )
    .option('--all', 'show every finding and lead, and not only one screen')
    .option('--json', 'print JSON')
    .version(packageFile.version, '--version', 'print the version')
    .addHelpText('after', help)
    .exitOverride()
    .action(printReport),
);
