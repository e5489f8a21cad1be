import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import { findUnguarded, readShellOptions } from '../shell/unguarded.ts';

/** These read their text in the step's own shell, or never end by themselves. */
const otherReaders = /^(?:eval|trap|watch)$/;

/** The runner sees only the exit code of a second shell, as behind `ssh` or `sh -c`, and that is its last command's. */
export function* hiddenFailure({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, events } of traces) {
    for (const [index, event] of events.entries()) {
      if (event.kind !== 'script' || otherReaders.test(event.reader)) continue;
      const call = events[index - 1];
      const args = call?.kind === 'call' && call.call.name !== 'ssh' ? call.call.args : [];
      const given = args.filter(({ text }) => text !== event.script.text).map(({ text }) => text);
      const [found] = findUnguarded(event.script.text, readShellOptions(given.join(' ')));
      if (found === undefined) continue;
      const [command] = found.command.split('\n');
      yield {
        code: 'check/hidden-failure',
        span: codeSpan(lines, step, event.at),
        message: `Unexpected \`${command}\` in text that \`${event.reader}\` runs, expected its failure to fail the step`,
        hint:
          found.kind === 'pipe'
            ? 'move the pipe out of the quotes, or begin the text with `set -o pipefail;` if bash reads it'
            : 'join the commands with `&&`, or begin the text with `set -e;`',
      };
    }
  }
}
