// `runbook explain …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { examples, type OnExit } from '../options/shared.ts';

export function addExplain(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('explain')
    .description('print a guide to the format, or what a diagnostic means and how to fix it')
    .argument('[subject]', 'a guide or a diagnostic code (default: list all guides)')
    .addHelpText(
      'after',
      examples([
        ['runbook explain runbook-format', 'everything that a page can contain'],
        ['runbook explain parse/unclosed-fence', 'a code that `runbook check` printed'],
      ]),
    )
    .action(async (subject: string | undefined) => {
      const { explainCommand } = await import('./action.ts');
      onExit(await explainCommand(subject, io));
    });
}
