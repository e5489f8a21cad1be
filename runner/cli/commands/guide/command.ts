// `runbook guide …`: arguments and help.
import type { Command } from 'commander';
import type { GuideCommandOptions } from '../../../incident/live/guide-request.ts';
import type { Io } from '../../../system/io.ts';
import { addConsent, addValues } from '../options/run-options.ts';
import { configOption, examples, type OnExit } from '../options/shared.ts';

export function addGuide(program: Command, io: Io, onExit: OnExit): void {
  const command = program
    .command('guide')
    .description(
      'walk through a runbook: show each step, ask before running it, check the result, and keep a journal',
    )
    .argument(
      '[page]',
      'a runbook, the name or link of an alert, the key of a hand-over, or the link of an incident in a browser (default: the alert of `--alert`)',
    );
  addConsent(addValues(command))
    .option(
      '--target <name>',
      'run on this target from the config (default: `defaultTarget`, or the local shell)',
    )
    .option('--fixture', 'practice on the page’s fixture')
    .option('--from <name>', 'start at this step')
    .option('--resume', 'resume the newest unfinished journal of the page')
    .option(
      '--rollback',
      'go through the section Rollback instead of the steps; with `--resume`, on the values of the newest journal',
    )
    .option(
      '--undo',
      'undo the changes of the newest journal in reverse order, with their `undo` blocks',
    )
    .option(
      '--close <run>',
      'close a run that has not ended well, so that its changes may be made again; it runs no step',
    )
    .option(
      '--journal <file>',
      'journal file, or an incident that a browser has saved (default: a new file in `.runbook/journal/`)',
    )
    .option(
      '--yes-read-only',
      'run steps without asking if they are not known to change anything and the policy lets them run',
    )
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook guide disk-full.md', 'in the local shell'],
        ['runbook guide DiskFull', 'the page of an alert'],
        ['runbook guide --alert payload.json', 'the same, with the values of its labels'],
        ['runbook guide disk-full.md --target prod', 'on a target from the config'],
        ['runbook guide disk-full.md --resume', 'after an interruption'],
        ['runbook guide prod.KEY', 'take over from a colleague'],
        ["runbook guide 'https://docs.example/disk-full/#incident=…'", 'go on from a browser'],
        ['runbook guide disk-full.md --undo', 'undo the changes of the last run'],
        ['runbook guide disk-full.md --rollback --resume', 'take its section Rollback'],
        ['runbook guide disk-full.md --close 3f9c0a71d2b8', 'keep the changes of a failed run'],
        ['runbook guide disk-full.md --fixture', 'for training'],
      ]),
    )
    .action(async (path: string | undefined, options: GuideCommandOptions) => {
      const { guideCommand } = await import('./action.ts');
      onExit(await guideCommand(path, options, io));
    });
}
