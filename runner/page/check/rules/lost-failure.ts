import { type CheckedPage, codeSpan, saysWhatComesOut, type Violation } from '../rule.ts';
import { programOf } from '../shell/program.ts';

/** `break` makes the loop exit with 0, so the failure of a command is lost. An output expectation would notice it. */
export function* lostFailure({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, commands } of scripts) {
    if (saysWhatComesOut(step)) continue;
    for (const command of commands) {
      const program = programOf(command);
      if (program?.name !== 'break' || command.loops.length === 0) continue;
      if (!step.code.slice(0, program.word.start).trimEnd().endsWith('||')) continue;
      yield {
        code: 'check/lost-failure',
        span: codeSpan(lines, step, program.word),
        message:
          'Unexpected `|| break`, which ends the loop with exit code 0, expected the step to fail',
        hint: 'put the loop in parentheses and write `|| exit`, or show the output in an `expect` block',
      };
    }
  }
}
