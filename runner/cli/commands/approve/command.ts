// `runbook approve …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { examples, type OnExit } from '../options/shared.ts';

export function addApprove(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('approve')
    .description('review a step that an assistant wants to run, and allow it to run once')
    .argument('<request>', 'ID of the request, as the assistant shows it; see `runbook mcp`')
    .addHelpText('after', examples([['runbook approve k3v9x2ab', '']]))
    .action(async (request: string) => {
      const { approveCommand } = await import('./action.ts');
      onExit(await approveCommand(request, io));
    });
}
