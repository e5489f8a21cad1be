import { allSteps } from '../../../model/outline.ts';
import { rollbackSteps } from '../../../model/run-order.ts';
import type { Runbook } from '../../../model/runbook.ts';
import { isChange } from '../../../model/step-class.ts';
import { stepSpan, type Violation } from '../rule.ts';

/** Rollback and Teardown are themselves ways back. */
export function* findMissingUndos(page: Runbook, lines: readonly string[]): Iterable<Violation> {
  if (page.runbook === undefined) return;
  const exempt = new Set(rollbackSteps(page));
  const sections = page.sections.filter(({ role }) => role !== 'teardown');
  for (const step of allSteps({ sections }).filter(isChange)) {
    if (exempt.has(step) || (step.undo ?? step.noUndo ?? step.skipReason)) continue;
    yield {
      code: 'check/missing-undo',
      span: stepSpan(lines, step),
      message: `The change \`${step.id}\` has no undo, and does not say why`,
      hint: 'put a block `bash undo` below it, or write `undo="unneeded: the reason"` or `undo="impossible: the reason"`',
    };
  }
}
