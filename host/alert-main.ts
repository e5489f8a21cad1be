// Entry point of `runbook-alert`.
import { Command, InvalidArgumentError } from 'commander';
import packageFile from '../package.json' with { type: 'json' };
import type { Labels } from './alerts/expression.ts';
import { readServer } from './alerts/server.ts';
import { Unmeasured } from './alerts/unmeasured.ts';
import { askAlerts, awaitEnd, type Question } from './commands/alert.ts';
import { launch, showProgress } from './commands/launch.ts';
import { ChangesError, keepExpected } from './model/error.ts';

type Subject = { readonly alerts: readonly string[]; readonly labels: Labels };
type Options = { readonly optional?: boolean; readonly within?: number };

const help = `
Examples:
  $ export PROMETHEUS_URL=http://prometheus:9090
  $ runbook-alert show NodeFilesystemSpaceFillingUp instance=web-1 mountpoint=/var
  $ runbook-alert check KubePodNotReady KubePodCrashLooping namespace=shop --within 5m

An instance without a port stands for every port of that host. The address may
have a user and a password. PROMETHEUS_HEADERS_FILE may name a file with one
header on each line, such as a bearer token or X-Scope-OrgID.

Exit codes: 0 the condition is over, or was shown; 1 it is still true;
2 usage error; 3 it could not be measured.`;

const notSet = 'PROMETHEUS_URL is not set';

/** A label without a value is left out, as in Prometheus. */
function addWord(word: string, { alerts, labels }: Subject = { alerts: [], labels: {} }): Subject {
  const [, name, value] = /^([A-Za-z_][\w:]*)(?:=(.*))?$/s.exec(word) ?? [];
  if (name === undefined)
    throw new InvalidArgumentError('Expected the name of an alert, or LABEL=VALUE');
  if (value === undefined) return { alerts: [...alerts, name], labels };
  return { alerts, labels: value === '' ? labels : { ...labels, [name]: value } };
}

function parseWithin(text: string): number {
  const [, count, unit = ''] = /^(\d+)([smh])$/.exec(text) ?? [];
  const unitMs = { s: 1_000, m: 60_000, h: 3_600_000 }[unit];
  if (unitMs === undefined) throw new InvalidArgumentError('Expected such as 90s, 5m or 1h');
  return Number(count) * unitMs;
}

function requireAlerts({ alerts }: Subject): void {
  if (alerts.length === 0)
    throw new ChangesError('usage', 'Unexpected labels alone, expected the name of an alert too');
}

/** Returns undefined, and says so, if there is no Prometheus to ask. */
function readQuestion(subject: Subject, { optional }: Options): Question | undefined {
  const { PROMETHEUS_URL: address, PROMETHEUS_HEADERS_FILE: headersFile } = process.env;
  if (address) return { ...subject, server: readServer(address, headersFile) };
  if (!optional) throw new Unmeasured(notSet, 'export PROMETHEUS_URL=http://prometheus:9090');
  process.stdout.write(`Prometheus was not asked, because ${notSet}.\n`);
  return undefined;
}

/** A trend only helps to find the cause. So with `--optional`, nothing about Prometheus keeps a page from its remedy. */
async function show(subject: Subject, options: Options): Promise<void> {
  requireAlerts(subject);
  try {
    const question = readQuestion(subject, options);
    if (question === undefined) return;
    const { lines } = await askAlerts(question, true);
    process.stdout.write(`${lines.join('\n')}\n`);
  } catch (error) {
    if (!options.optional) throw error;
    const { message, hint } = keepExpected(error);
    process.stdout.write(`Prometheus has given no trend. ${message}.\n`);
    if (hint) process.stdout.write(`hint: ${hint}\n`);
  }
}

async function check(subject: Subject, options: Options): Promise<void> {
  requireAlerts(subject);
  const question = readQuestion(subject, options);
  if (question === undefined) return;
  const { isOver, lines } = await awaitEnd(question, options.within ?? 0, (reason) =>
    showProgress(`Waiting: ${reason}`),
  ).finally(() => showProgress(''));
  process.stdout.write(`${lines.join('\n')}\n`);
  process.exitCode = isOver ? 0 : 1;
}

const program = new Command('runbook-alert')
  .description(
    "Evaluate an alert's own rule in the Prometheus of PROMETHEUS_URL, without waiting for its `for`. Changes nothing.",
  )
  .version(packageFile.version, '--version', 'print the version')
  .addHelpText('afterAll', help)
  .exitOverride();

function addVerb(name: string, description: string): Command {
  return program
    .command(name)
    .description(description)
    .argument('<alert-or-label...>', 'the names of alerts, and LABEL=VALUE', addWord);
}

addVerb('show', 'say whether the condition is true, and since when its value has worsened')
  .option('--optional', 'if Prometheus is not named or cannot tell, say why, and exit with 0')
  .action(show);
addVerb('check', 'fail while the condition is true')
  .option('--optional', 'without PROMETHEUS_URL, say that it was not asked, and exit with 0')
  .option('--within <time>', 'wait this long for it to end, such as 5m', parseWithin)
  .action(check);

launch(program);
