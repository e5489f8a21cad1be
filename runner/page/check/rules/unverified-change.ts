import { isBelow } from '../../../model/outline.ts';
import type { Runbook, Step } from '../../../model/runbook.ts';
import { statesChange } from '../../../model/step-class.ts';
import { type CheckedPage, pathsOf, saysWhatComesOut, stepSpan, type Violation } from '../rule.ts';

/** A later step must check the result of a change. */
export function* unverifiedChange({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook === undefined) return;
  for (const { remedy, steps } of pathsOf(runbook.sections)) {
    // The step that led to a remedy runs again after it.
    if (remedy !== undefined) continue;
    const lastLook = steps.findLastIndex((step) => !statesChange(step) && saysWhatComesOut(step));
    const rest = steps.slice(lastLook + 1);
    const lastWrite = rest.findLastIndex((step) => isTestWrite(step, runbook));
    for (const step of rest.slice(lastWrite + 1)) {
      // Of a step with `risk=unknown`, as `import` writes it, nobody has said that it changes anything.
      if (step.risk === 'unknown' || step.decision !== undefined) continue;
      if (!statesChange(step) || step.skipReason !== undefined) continue;
      yield {
        code: 'check/unverified-change',
        span: stepSpan(lines, step),
        message: `Unexpected ${step.risk} step \`${step.id}\` without a check of its result, expected a read-only step with an \`expect\` block below`,
        hint: 'add a step with `risk=read-only` that shows the result, and its output in a `text expect` block',
      };
    }
  }
}

/** A Verification may show that the system works by writing to it. */
function isTestWrite(step: Step, { headings = [], title }: Runbook): boolean {
  if (step.risk !== 'mutating' || !saysWhatComesOut(step)) return false;
  return headings.some(
    (heading) =>
      heading.title !== title &&
      /^[\d.) ]*verif(?:ication|y)\b/i.test(heading.title) &&
      isBelow(heading, step),
  );
}
