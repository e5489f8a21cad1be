// `runbook update …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { addConsent, addPlace, tagOption } from '../options/run-options.ts';
import { configOption, examples, type OnExit, pathsArgument } from '../options/shared.ts';
import type { UpdateCommandOptions } from './action.ts';

export function addUpdate(program: Command, io: Io, onExit: OnExit): void {
  const command = program
    .command('update')
    .description('run runbooks, and rewrite the samples that do not match the output')
    .argument(...pathsArgument)
    .option(...tagOption)
    .option(
      '--step <name>',
      'update only the samples of this step, on a single page; the steps above it run, but keep their samples',
    )
    .option('--add', 'add a sample below steps that print output and have no sample')
    .option('--check', 'write nothing, and exit with 1 if anything would change')
    .option('--dry-run', 'show what would change, and write nothing');
  addConsent(addPlace(command))
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook update content', 'every runbook under a folder'],
        ['runbook update disk.md --step free-space', 'the samples of one step'],
        ['runbook update disk.md --dry-run', 'preview the changes'],
        ['runbook update new.md --add', 'add the first samples to a page of commands'],
        ['runbook update content --check', 'in CI: exit with 1 if a page is out of date'],
      ]),
    )
    .action(async (paths: string[], options: UpdateCommandOptions) => {
      const { updateCommand } = await import('./action.ts');
      onExit(await updateCommand(paths, options, io));
    });
}
