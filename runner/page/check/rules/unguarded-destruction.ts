import { statesChange } from '../../../model/step-class.ts';
import { type CheckedPage, pathsOf, saysWhatComesOut, stepSpan, type Violation } from '../rule.ts';

/** Before a destructive step, the page must check that it is the right target. */
export function* unguardedDestruction({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook === undefined) return;
  for (const { before, steps } of pathsOf(runbook.sections)) {
    const all = [...before, ...steps];
    for (const step of steps) {
      if (step.risk !== 'destructive' || step.skipReason !== undefined) continue;
      const above = all.slice(0, all.indexOf(step));
      if (above.some((other) => !statesChange(other) && saysWhatComesOut(other))) continue;
      yield {
        code: 'check/unguarded-destruction',
        span: stepSpan(lines, step),
        message: `Unexpected destructive step \`${step.id}\` without a check above it, expected a read-only step with an \`expect\` block`,
        hint: 'check that this is the right place and the right moment: which host, which state, which copies',
      };
    }
  }
}
