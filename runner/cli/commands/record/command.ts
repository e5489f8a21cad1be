// `runbook record …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { configOption, examples, type OnExit } from '../options/shared.ts';
import type { RecordOptions } from './action.ts';

export function addRecord(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('record')
    .description(
      "add this checkout's test runs and read-only checks to the record that you commit, for the site, for `judge` and for `run --changed`",
    )
    .argument(
      '[report]',
      'add only the runs of this JSON report, which may be from another computer',
    )
    .option(
      '--out <file>',
      "the record to add to; it is created if it is missing (default: the config's `record`, or `runbook-record.json`)",
    )
    .option(
      '--scenario <file>',
      'record only this scenario, with all its output, for the demo of the site',
    )
    .option('--json', 'print the result as JSON')
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook record', 'after `runbook run` or `runbook merge`'],
        ['runbook record all.json --out src/record.json', 'one report, to another file'],
        [
          'runbook record all.json --scenario _scenarios/full.md --out demo.json',
          'for visitors to click through',
        ],
      ]),
    )
    .action(async (file: string | undefined, options: RecordOptions) => {
      const { recordCommand } = await import('./action.ts');
      onExit(await recordCommand(file, options, io));
    });
}
