// `runbook train …`: arguments and help.
import { type Command, InvalidArgumentError } from 'commander';
import { parseDuration } from '../../../page/parse/duration.ts';
import type { Io } from '../../../system/io.ts';
import { configOption, examples, type OnExit } from '../options/shared.ts';
import { wholeNumber } from '../options/values.ts';
import type { TrainOptions } from './action.ts';

export function addTrain(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('train')
    .description(
      "take the page's place in a scenario: get its alert and a shell, and be judged by its Outcome and the audit",
    )
    .argument(
      '[choice...]',
      'alerts, pages, scenarios or folders, from which one scenario is picked at random (default: all with an alert)',
    )
    .option('--seed <n>', 'repeat an exercise on the same system (default: random)', wholeNumber(0))
    .option('--within <time>', 'fail if you need longer, such as `30m`', readTime)
    .option('--site <url>', 'link to this copy of the site instead of the published one', readUrl)
    .option('--json', 'print the record as JSON; the shell then writes to standard error')
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook train', 'any incident'],
        ['runbook train DiskFull --within 20m', 'one alert, with a cause that you do not know'],
        ['runbook train docs/_scenarios/upgrade.md', 'one scenario'],
      ]),
    )
    .action(async (wanted: string[], options: TrainOptions) => {
      const { trainCommand } = await import('./action.ts');
      onExit(await trainCommand(wanted, options, io));
    });
}

function readTime(text: string): number {
  const ms = parseDuration(text);
  if (ms) return ms;
  throw new InvalidArgumentError('Expected a time such as `30m`.');
}

function readUrl(text: string): string {
  if (/^https?:\/\//.test(text) && URL.canParse(text)) return text;
  throw new InvalidArgumentError('Expected an address such as `http://localhost:4321`.');
}
