// The command line of `npm run verify`: a few options of its own, and those of `runbook run`.
import { Command, CommanderError } from 'commander';
import type { RunCommandOptions } from '../../runner/commands/run/action.ts';
import { addRun } from '../../runner/commands/run/command.ts';
import { UserError } from '../../runner/index.ts';
import { createQuietIo } from './scenarios.ts';

export const usage = `Usage: npm run verify [-- OPTION… PATH…]

Runs scenarios on real clusters: on Debian machines where this system can have them.
A scenario that has passed, and has not changed since, is not run again.

  PATH          pages, scenarios or folders (default: content)
  --container   run in one privileged Docker or Podman container, which gives you machines without root
  --kubernetes  run the scenarios on Kubernetes instead, and then Compose
  --strict      fail if this system cannot run a scenario, or if an Outcome passes only after --retry
  --verbose     print every step, and list the steps and rows that no scenario reaches

Other options, such as --fresh, --failed, --seed and --json, go to the runner: npm run -s runbook -- run --help

Examples:
  npm run verify -- content/operations/cluster-management/end-a-drain.md
  npm run verify -- --container --tag drill
`;

export interface Request {
  readonly paths: readonly string[];
  readonly options: RunCommandOptions & { readonly report: string };
  /** For `runbook run`, with the paths. */
  readonly args: readonly string[];
  readonly isKubernetes: boolean;
  readonly isStrict: boolean;
  readonly namesPaths: boolean;
}

export function parseRequest(given: readonly string[]): Request {
  const isKubernetes = given.includes('--kubernetes');
  const args = [
    ...['--report', isKubernetes ? '.runbook/report.kubernetes.json' : '.runbook/report.json'],
    ...given.filter((word) => !['--kubernetes', '--strict', '--verbose'].includes(word)),
  ];
  const run = parseRun(args);
  const options = run.opts<Request['options']>();
  const choosesOutput =
    given.includes('--verbose') ||
    options.json ||
    options.reporter?.some(({ file }) => file === undefined);
  const namesPaths = run.args.length > 0;
  return {
    paths: namesPaths ? run.args : ['content'],
    options,
    args: [
      ...(namesPaths ? [] : ['content']),
      ...(choosesOutput ? [] : ['--reporter', 'brief']),
      ...args,
    ],
    isKubernetes,
    isStrict: given.includes('--strict'),
    namesPaths,
  };
}

/** Only the runner's own definition can tell a path from the value of an option. */
function parseRun(args: readonly string[]): Command {
  const ignore = (): void => undefined;
  const program = new Command().exitOverride().configureOutput({ writeErr: ignore });
  addRun(program, createQuietIo({}), ignore);
  const [run = program] = program.commands;
  try {
    return run.action(ignore).parse(args, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    throw new UserError(error.message.replace(/^error: /, ''), 'see `npm run verify -- --help`');
  }
}
