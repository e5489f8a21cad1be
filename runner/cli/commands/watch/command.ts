// `runbook watch …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { addPlace, stepOption, tagOption } from '../options/run-options.ts';
import { configOption, examples, type OnExit, pathsArgument } from '../options/shared.ts';
import { wholeNumber } from '../options/values.ts';
import type { WatchCommandOptions } from './action.ts';

export function addWatch(program: Command, io: Io, onExit: OnExit): void {
  const command = program
    .command('watch')
    .description(
      'run runbooks, and rerun each one when its page, scenario or fixture, a linked page or the config changes',
    )
    .argument(...pathsArgument)
    .option(...tagOption)
    .option(...stepOption);
  addPlace(command)
    .option('--jobs <n>', 'number of runbooks to run in parallel (default: 1)', wholeNumber(1))
    .option('--retry <n>', 'retry runbooks that did not pass, up to n times', wholeNumber(0))
    .option('--bail', 'start no more runbooks after the first that does not pass')
    .option(
      '--poll',
      'check the files twice a second, for network disks that do not report changes',
    )
    .option(...configOption)
    .addHelpText(
      'after',
      `${examples([
        ['runbook watch docs', 'every runbook under a folder'],
        ['runbook watch docs/disk.md', 'the page you are writing'],
        ['runbook watch disk.md --step free-space', 'up to the step you are writing'],
      ])}
Ctrl-C tears down everything that is up and exits with 130. Saving a page does not count as consent:
if the policy of a target requires confirmation, \`watch\` asks for it each time. The options
\`--allow\` and \`--confirm\` are not available.
`,
    )
    .action(async (paths: string[], options: WatchCommandOptions) => {
      const { watchCommand } = await import('./action.ts');
      onExit(await watchCommand(paths, options, io));
    });
}
