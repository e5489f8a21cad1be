// `runbook vacuity …`: arguments and help.
import { type Command, Option } from 'commander';
import type { Io } from '../../../system/io.ts';
import {
  addConsent,
  addPlace,
  jobsOption,
  skipTagOption,
  stepOption,
  tagOption,
} from '../options/run-options.ts';
import { configOption, examples, type OnExit, pathsArgument } from '../options/shared.ts';
import type { VacuityCommandOptions } from './action.ts';

export function addVacuity(program: Command, io: Io, onExit: OnExit): void {
  const command = program
    .command('vacuity')
    .description(
      'run runbooks, and report every assertion that no output could make fail, and every scenario that passes without its page',
    )
    .argument(...pathsArgument)
    .option(...tagOption)
    .option(...skipTagOption)
    .option(...stepOption)
    .option(...jobsOption);
  addConsent(addPlace(command))
    .addOption(
      new Option(
        '--only <part>',
        'only examine the assertions, or only run the scenarios without their pages',
      ).choices(['assertions', 'controls']),
    )
    .option(
      '--reuse',
      'do not repeat a good control run, if nothing that it depends on has changed',
    )
    .option('--fresh', 'repeat every control run, even with `--reuse` or `reuse` in the config')
    .option('--json', 'print the result as JSON', false)
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook vacuity content', 'every runbook under a folder'],
        ['runbook vacuity disk.md --step free-space', 'up to one step'],
        ['runbook vacuity content --only controls --reuse', 'changed scenarios, without pages'],
        ['runbook vacuity content --jobs 4 --json', 'for a pipeline'],
      ]),
    )
    .action(async (paths: string[], options: VacuityCommandOptions) => {
      const { vacuityCommand } = await import('./action.ts');
      onExit(await vacuityCommand(paths, options, io));
    });
}
