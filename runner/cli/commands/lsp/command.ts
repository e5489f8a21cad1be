// `runbook lsp`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { examples, type OnExit } from '../options/shared.ts';

export function addLsp(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('lsp')
    .description(
      'start a server for editors (Language Server Protocol): diagnostics, completion, and the last verdict of each step',
    )
    // Editors pass it by habit, and there is no other way.
    .option('--stdio', 'use standard input and output; always on')
    .addHelpText('after', examples([['runbook lsp', 'in the configuration of an editor']]))
    .action(async () => {
      const { lspCommand } = await import('../../../servers/lsp/server.ts');
      onExit(await lspCommand(io));
    });
}
