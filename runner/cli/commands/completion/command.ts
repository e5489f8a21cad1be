// `runbook completion …` for users, and `runbook complete …` for the scripts that it prints.
import { Argument, type Command } from 'commander';
import type { Io } from '../../../system/io.ts';
import { examples, type OnExit } from '../options/shared.ts';
import type { CompletionShell } from './scripts.ts';

export function addCompletion(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('completion')
    .description(
      'print a shell script that completes commands, options, pages, tags, steps and targets',
    )
    .addArgument(
      new Argument('<shell>', 'the shell that loads the script').choices(['bash', 'zsh']),
    )
    .addHelpText(
      'after',
      examples([
        ['eval "$(runbook completion bash)"', 'in ~/.bashrc'],
        ['eval "$(runbook completion zsh)"', 'in ~/.zshrc, below compinit'],
      ]),
    )
    .action(async (shell: CompletionShell) => {
      const { completionCommand } = await import('./action.ts');
      onExit(await completionCommand(shell, io));
    });
}

/** `whole` builds the program with all commands. */
export function addComplete(program: Command, io: Io, onExit: OnExit, whole: () => Command): void {
  program
    .command('complete', { hidden: true })
    .description('print the possible words at the cursor')
    .argument('[words...]', 'the words of the line up to the cursor')
    .action(async (words: string[]) => {
      const { completeCommand } = await import('./action.ts');
      onExit(await completeCommand(whole(), words, io));
    });
}
