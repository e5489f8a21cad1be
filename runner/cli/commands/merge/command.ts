// `runbook merge …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { addReporting } from '../options/reporting.ts';
import { examples, type OnExit } from '../options/shared.ts';
import type { MergeCommandOptions } from './action.ts';

export function addMerge(program: Command, io: Io, onExit: OnExit): void {
  const command = program
    .command('merge')
    .description('merge the JSON reports of `run --shard`, and exit as the whole run would')
    .argument('<report...>', 'JSON reports, one for each part')
    .option('--partial', 'merge the available reports even if parts are missing')
    .option('--fail-on-flaky', 'exit with 1 if a runbook passed only after a retry');
  addReporting(command)
    .addHelpText(
      'after',
      examples([
        ['runbook run content --shard 1/2 --report part-1.json', 'on one machine'],
        ['runbook run content --shard 2/2 --report part-2.json', 'on another'],
        ['runbook merge part-*.json', 'the complete result, as text'],
        [
          'runbook merge part-*.json --reporter junit:all.xml',
          'the complete result, as a JUnit report for CI',
        ],
      ]),
    )
    .action(async (files: string[], options: MergeCommandOptions) => {
      const { mergeCommand } = await import('./action.ts');
      onExit(await mergeCommand(files, options, io));
    });
}
