// `runbook judge …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { configOption, examples, type OnExit, pathsArgument } from '../options/shared.ts';
import type { JudgeOptions } from './action.ts';

export function addJudge(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('judge')
    .description(
      'say whether the recorded runs still hold, and execute nothing; exit with 1 if their output contradicts a page, and with 3 if only a run can tell',
    )
    .argument(...pathsArgument)
    .option('--json', 'print the result as JSON')
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook judge content', 'after an edit, in seconds'],
        ['runbook judge content/disk-full.md', 'only the scenarios that begin on this page'],
      ]),
    )
    .action(async (paths: string[], options: JudgeOptions) => {
      const { judgeCommand } = await import('./action.ts');
      onExit(await judgeCommand(paths, options, io));
    });
}
