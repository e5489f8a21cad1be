import type { CheckedPage, Violation } from '../rule.ts';
import { readCommands } from '../shell/commands.ts';
import type { ShellWord } from '../shell/word.ts';

/** A leading `$ ` would be copied with the command, and `$` is not a program. */
export function* prompt({ runbook, lines }: CheckedPage): Iterable<Violation> {
  for (const step of runbook.sections.flatMap((section) => section.steps)) {
    const texts = listTexts(step.code);
    for (const { 0: text, index: at } of step.code.matchAll(/^[ \t]*\$ .*/gm)) {
      if (texts.some(({ start, end }) => start <= at && at < end)) continue;
      const index = step.code.slice(0, at).split('\n').length - 1;
      const line = step.codeLine + index;
      const source = lines[line - 1] ?? '';
      const column = source.length - text.trimStart().length + 1;
      yield {
        code: 'check/prompt',
        span: { line, column, endLine: line, endColumn: column + 2 },
        message: 'Unexpected prompt `$ `, expected the command alone',
        hint: 'remove the prompt, and put output in a separate `text expect` block',
      };
    }
  }
}

/** Returns the here-documents and the quoted words, in which a `$` is only text. */
function listTexts(code: string): readonly ShellWord[] {
  return readCommands(code).flatMap(({ words, assignments, redirections }) => [
    ...[...words, ...assignments].filter(({ isQuoted }) => isQuoted),
    ...redirections.flatMap(({ body, target }) => body ?? (target?.isQuoted ? target : [])),
  ]);
}
