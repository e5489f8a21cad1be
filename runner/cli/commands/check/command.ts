// `runbook check …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { tagOption } from '../options/run-options.ts';
import { configOption, examples, type OnExit, pathsArgument } from '../options/shared.ts';
import type { CheckCommandOptions } from './action.ts';

export function addCheck(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('check')
    .description('report errors and warnings in the pages, without running anything')
    .argument(...pathsArgument)
    .option(...tagOption)
    .option('--json', 'print the result as JSON', false)
    .option('--sarif', 'print SARIF, for code scanning', false)
    .option('--strict', 'exit with 2 on warnings too', false)
    .option('--baseline <file>', 'leave out the findings in this earlier output of `--json`')
    .option('--fix', 'first update the copies of shared sections from their sources', false)
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook check content', 'every page under a folder, and the fixtures that the pages use'],
        ['runbook check content --strict', 'for a repository that enforces its template'],
        ['runbook check content --json', 'for an editor or a pipeline'],
        [
          'runbook check content --baseline known.json',
          'only what is new since `--json > known.json`',
        ],
        ['runbook check content --sarif > runbooks.sarif', 'for code scanning'],
      ]),
    )
    .action(async (paths: string[], options: CheckCommandOptions) => {
      const { checkCommand } = await import('./action.ts');
      onExit(await checkCommand(paths, options, io));
    });
}
