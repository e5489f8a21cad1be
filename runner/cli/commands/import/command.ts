// `runbook import …`: arguments and help.
import type { Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { examples, type OnExit } from '../options/shared.ts';
import type { ImportOptions } from './action.ts';

export function addImport(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('import')
    .description(
      'convert cram and prysk tests (`.t`), Markdown for scrut or runme, and pages with shell blocks to runbooks, or the typed commands of a journal (`.jsonl`) to a draft',
    )
    .argument('<file...>', 'files or folders to convert; they are not changed')
    .option('--to <folder>', 'write the pages to this folder (default: print a single page)')
    .addHelpText(
      'after',
      examples([
        ['runbook import test/login.t > docs/login.md', 'one file'],
        ['runbook import test/*.t --to docs/imported', 'several'],
        ['runbook import wiki --to docs', 'a collection, with its folders'],
        ['runbook import .runbook/journal/RUN.jsonl --to drafts', 'what was typed in an incident'],
      ]),
    )
    .action(async (files: string[], options: ImportOptions) => {
      const { importCommand } = await import('./action.ts');
      onExit(await importCommand(files, options, io));
    });
}
