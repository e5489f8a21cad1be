// `runbook approve …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { configOption, examples, type OnExit } from '../options/shared.ts';

export function addApprove(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('approve')
    .description(
      'review a step that a colleague or an assistant wants to run, and allow it to run once or refuse it',
    )
    .argument('<request>', 'ID of the request, as the waiting run shows it')
    .option(...configOption)
    .addHelpText('after', examples([['runbook approve production.3f9c0a71d2b84e56', '']]))
    .action(async (request: string, options: { readonly config?: string }) => {
      const { approveCommand } = await import('./action.ts');
      onExit(await approveCommand(request, options, io));
    });
}
