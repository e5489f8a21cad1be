import { statesChange } from '../../../model/step-class.ts';
import { onlyShows } from '../changes/certain-reads.ts';
import { type CheckedPage, pathsOf, saysWhatComesOut, stepSpan, type Violation } from '../rule.ts';

/**
 * A read-only step should have an expectation about its output. Steps that change something are exempt: their own
 * output says little, and `unverified-change` requires a check after them. So are commands such as `ls` and
 * `kubectl describe`, whose output is there for a person to read, and steps by hand, which print nothing.
 */
export function* onlyExitCode({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook === undefined) return;
  for (const step of pathsOf(runbook.sections).flatMap(({ steps }) => steps)) {
    if (statesChange(step) || step.skipReason !== undefined || saysWhatComesOut(step)) continue;
    if (step.isByHand || (step.language === 'shell' && onlyShows(step.code))) continue;
    yield {
      code: 'check/only-exit-code',
      span: stepSpan(lines, step),
      message: `Unexpected step \`${step.id}\` without an \`expect\` block, expected a sample of its output`,
      hint: 'show the output in a `text expect` or `json expect` block directly below',
    };
  }
}
