import { gravest } from '../changes/change.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';

/** A repeated step must not change anything. The parser reports the steps whose `risk` says that they do. */
export function* repeatedChange({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, changes } of traces) {
    const change = gravest(changes);
    if (change === undefined || step.risk !== 'unclassed') continue;
    if (step.eventually === undefined && step.stays === undefined) continue;
    yield {
      code: 'check/repeated-change',
      span: codeSpan(lines, step, change.at),
      message: `Unexpected \`${change.command}\` in a step that \`${step.stays ? 'stays' : 'within'}\` repeats, expected it to run once`,
      hint: 'make the change in a step of its own, and wait in a read-only step below it',
    };
  }
}
