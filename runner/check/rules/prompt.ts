import type { CheckedPage, Violation } from '../rule.ts';

/** A leading `$ ` would be copied with the command, and `$` is not a program. */
export function* prompt({ runbook, lines }: CheckedPage): Iterable<Violation> {
  for (const step of runbook.sections.flatMap((section) => section.steps)) {
    for (const [index, text] of step.code.split('\n').entries()) {
      if (!/^\s*\$ /.test(text)) continue;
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
