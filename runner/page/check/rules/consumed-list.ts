import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import type { ShellCommand } from '../shell/commands.ts';
import { optionsOf } from '../shell/known-options.ts';
import { programOf } from '../shell/program.ts';

/** `ssh` passes its standard input on to the host, and in `while read`, that is the rest of the list. */
export function* consumedList({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, commands } of scripts) {
    const readingLoops = commands.filter(readsList).map(({ loops }) => loops.at(-1)?.start);
    for (const command of commands) {
      const program = programOf(command);
      if (program?.name !== 'ssh' || hasOwnInput(command)) continue;
      if (!command.loops.some(({ start }) => readingLoops.includes(start))) continue;
      const { names } = optionsOf(program);
      if (['-n', '-f', '-N'].some((option) => names.has(option))) continue;
      yield {
        code: 'check/consumed-list',
        span: codeSpan(lines, step, program.word),
        message: 'Unexpected `ssh` inside `while read`, expected it to leave the list to the loop',
        hint: 'write `ssh -n`',
      };
    }
  }
}

function readsList(command: ShellCommand): boolean {
  const program = programOf(command);
  if (!command.isCondition || program?.name !== 'read' || hasOwnInput(command)) return false;
  return !optionsOf(program).names.has('-u');
}

function hasOwnInput({ isPipedFrom, redirections }: ShellCommand): boolean {
  return isPipedFrom || redirections.some(({ operator }) => operator.includes('<'));
}
