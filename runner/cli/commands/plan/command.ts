// `runbook plan …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { addPlace, allowOption, stepOption } from '../options/run-options.ts';
import { configOption, examples, type OnExit } from '../options/shared.ts';
import type { PlanCommandOptions } from './action.ts';

export function addPlan(program: Command, io: Io, onExit: OnExit): void {
  const command = program
    .command('plan')
    .description('print everything that a run would do, in order, without running anything')
    .argument('<file>', 'a runbook')
    .option(...stepOption);
  addPlace(command)
    .addOption(allowOption())
    .option('--json', 'print the result as JSON', false)
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook plan content/replace-a-disk.md', 'all runs of one runbook'],
        [
          'runbook plan disk.md --target production',
          'with the decision of the target’s policy on each step',
        ],
      ]),
    )
    .action(async (path: string, options: PlanCommandOptions) => {
      const { planCommand } = await import('./action.ts');
      onExit(await planCommand(path, options, io));
    });
}
