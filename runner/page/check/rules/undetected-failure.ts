import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import { optionsOf } from '../shell/known-options.ts';
import { programOf } from '../shell/program.ts';

/** Options that make a command check the HTTP status itself. */
const looks = [
  '-f',
  '--fail',
  '--fail-with-body',
  '-w',
  '--write-out',
  '-i',
  '--include',
  '-I',
  '--head',
];

/** `curl` exits with 0 on HTTP 500, and later commands would process the error page as the response. */
export function* undetectedFailure({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, commands } of scripts) {
    if (
      step.expectations.some(
        ({ kind, ...rest }) => kind === 'exit-code' && 'code' in rest && rest.code !== 0,
      )
    )
      continue;
    for (const command of commands) {
      const program = programOf(command);
      if (program?.name !== 'curl' || !command.isPipedTo) continue;
      const { names, isOpen } = optionsOf(program);
      if (isOpen || looks.some((option) => names.has(option))) continue;
      yield {
        code: 'check/undetected-failure',
        span: codeSpan(lines, step, program.word),
        message:
          'Unexpected `curl` without `--fail` before a pipe, expected an error page to count as a failure',
        hint: 'write `curl -fsS --max-time 5`',
      };
    }
  }
}
