// `runbook journal …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { examples, type OnExit } from '../options/shared.ts';

export function addJournal(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('journal')
    .description(
      'print the journal of a live run as Markdown, for the post-mortem, or the figures of a folder of journals',
    )
    .argument(
      '<path...>',
      'a journal file from `.runbook/journal/`, or folders and files to add up',
    )
    .option('--json', 'print the figures as JSON')
    .addHelpText(
      'after',
      examples([
        ['runbook journal .runbook/journal/20260105T031205Z-disk-full.jsonl > incident.md', ''],
        ['runbook journal .runbook/journal', 'runs, ends and times of each page'],
      ]),
    )
    .action(async (paths: string[], options: { readonly json?: boolean }) => {
      const { journalCommand } = await import('./action.ts');
      onExit(await journalCommand(paths, options, io));
    });
}
