import { type CheckedPage, pathsOf, saysWhatComesOut, stepSpan, type Violation } from '../rule.ts';

/** A branch must verify what the page says about a failure. */
export function* unseenBranch({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook === undefined) return;
  for (const { branch, steps } of pathsOf(runbook.sections)) {
    const [first] = steps;
    if (branch === undefined || first === undefined || steps.some(saysWhatComesOut)) continue;
    yield {
      code: 'check/unseen-branch',
      span: stepSpan(lines, first),
      message: `Unexpected branch \`${branch}\` without a check of its result, expected a step with an \`expect\` block`,
    };
  }
}
