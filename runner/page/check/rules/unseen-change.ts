import { statesChange } from '../../../model/step-class.ts';
import { type CheckedPage, pathsOf, saysWhatComesOut, stepSpan, type Violation } from '../rule.ts';

/** A change must be checked before the next one, or a second problem is added to the first. */
export function* unseenChange({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook === undefined) return;
  for (const { steps } of pathsOf(runbook.sections)) {
    const running = steps.filter(({ skipReason }) => skipReason === undefined);
    for (const [index, step] of running.entries()) {
      const next = running[index + 1];
      if (!statesChange(step) || step.isByHand || saysWhatComesOut(step)) continue;
      // Of a step with `risk=unknown`, as `import` writes it, nobody has said that it changes anything.
      if (step.risk === 'unknown') continue;
      if (next === undefined || !statesChange(next)) continue;
      yield {
        code: 'check/unseen-change',
        span: stepSpan(lines, next),
        message: `Unexpected ${next.risk} step \`${next.id}\` directly below \`${step.id}\`, expected a check of the previous change first`,
        hint: `add an \`expect\` block to \`${step.id}\`, or put a read-only step between them`,
      };
    }
  }
}
