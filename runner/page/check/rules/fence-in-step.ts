import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import type { ShellCommand } from '../shell/commands.ts';

/** The closing fence of the step is missing or does not count, so the text below it would run as commands. */
export function* fenceInStep({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, commands } of scripts) {
    for (const { index, 0: text } of step.code.matchAll(/^[ \t]*(?:`{3,}|~{3,}).*$/gm)) {
      const start = index + text.length - text.trimStart().length;
      if (!isCommand(commands, start)) continue;
      yield {
        code: 'check/fence-in-step',
        span: codeSpan(lines, step, { start, end: index + text.trimEnd().length }),
        message: `Unexpected fence among the commands of step \`${step.id}\`, expected the block to end here`,
        hint: 'indent the closing fence by at most three spaces, and make it as long as the opening fence',
      };
      break;
    }
  }
}

/** Here-documents and quotes may hold fences. A script that cannot be parsed has no commands. */
function isCommand(commands: readonly ShellCommand[], start: number): boolean {
  return (
    commands.length === 0 ||
    commands.some(({ words }) => words.some((word) => word.start === start))
  );
}
