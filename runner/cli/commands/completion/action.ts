// `runbook completion SHELL` prints a script, which calls `runbook complete -- WORDS` on each Tab.
import type { Command } from 'commander';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';
import { complete } from './complete.ts';
import type { Completion } from './completion.ts';
import { type CompletionShell, completionScripts } from './scripts.ts';
import { createSources } from './sources.ts';

export async function completionCommand(shell: CompletionShell, io: Io): Promise<number> {
  await io.stdout.write(completionScripts[shell]);
  return exitCodes.pass;
}

/** Prints the kind, then a line per word: `+` if the word continues, else a blank; the word, a tab, its description. */
export async function completeCommand(
  program: Command,
  words: readonly string[],
  io: Io,
): Promise<number> {
  const { kind, candidates } = await quietly(() => complete(program, words, createSources(io)));
  const lines = candidates.map(
    ({ value, about = '', isOpen }) =>
      `${isOpen ? '+' : ' '}${value}\t${about.replaceAll('\n', ' ')}`,
  );
  await io.stdout.write(`${[kind, ...lines].join('\n')}\n`);
  return exitCodes.pass;
}

/** Errors such as a missing folder or an unreadable page just mean that there are no suggestions. */
async function quietly(work: () => Promise<Completion>): Promise<Completion> {
  try {
    return await work();
  } catch {
    return { kind: 'words', candidates: [] };
  }
}
