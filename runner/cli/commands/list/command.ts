// `runbook list …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { tagOption } from '../options/run-options.ts';
import { configOption, examples, type OnExit, pathsArgument } from '../options/shared.ts';
import type { ListCommandOptions } from './action.ts';

export function addList(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('list')
    .description('list the pages: runbooks, fixtures, and reference pages that do not run')
    .argument(...pathsArgument)
    .option(...tagOption)
    .option('--json', 'print the result as JSON', false)
    .option(...configOption)
    .addHelpText('after', examples([['runbook list content', 'every page under a folder']]))
    .action(async (paths: string[], options: ListCommandOptions) => {
      const { listCommand } = await import('./action.ts');
      onExit(await listCommand(paths, options, io));
    });
}
