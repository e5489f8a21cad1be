// `runbook drill …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { keepOption, seedOption } from '../options/run-options.ts';
import { configOption, examples, type OnExit } from '../options/shared.ts';
import { wholeNumber } from '../options/values.ts';
import type { DrillCommandOptions } from './action.ts';

export function addDrill(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('drill')
    .description(
      'run scenarios with real monitoring, and follow each alert from the fault to its end',
    )
    .argument(
      '[alert...]',
      'names of alerts, or files of scenarios (default: one scenario for each alert)',
    )
    .option(
      '--repeat <n>',
      'run each drill this often, and keep the worst times',
      wholeNumber(1),
      1,
    )
    .option(
      '--jobs <n>',
      'number of drills to run in parallel (default: two per CPU, as memory allows)',
      wholeNumber(1),
    )
    .option(...seedOption)
    .option(...keepOption)
    .option('--json', 'print the results as JSON')
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook drill', 'every alert that has a scenario'],
        ['runbook drill DiskFull --repeat 3', 'one alert, three times'],
        ['runbook drill DiskFull --keep', 'if it fails, leave its machines up'],
        ['runbook drill docs/_scenarios/full-disk.md', 'one scenario'],
      ]),
    )
    .action(async (wanted: string[], options: DrillCommandOptions) => {
      const { drillCommand } = await import('./action.ts');
      onExit(await drillCommand(wanted, options, io));
    });
}
