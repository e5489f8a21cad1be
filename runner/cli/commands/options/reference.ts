// `runbook reference`: prints the command line's reference page for a documentation site.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import type { OnExit } from './shared.ts';

/** `whole` builds the program with all commands. */
export function addReference(program: Command, io: Io, onExit: OnExit, whole: () => Command): void {
  program
    .command('reference', { hidden: true })
    .description('print the command-line reference as Markdown')
    .action(async () => {
      const { formatReference } = await import('./format-reference.ts');
      await io.stdout.write(formatReference(whole()));
      onExit(0);
    });
}
