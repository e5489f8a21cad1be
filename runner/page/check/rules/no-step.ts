import { isImported } from '../../../model/imported.ts';
import { isOnlyToRead } from '../../../model/only-to-read.ts';
import { type CheckedPage, lineSpan, mainSteps, type Violation } from '../rule.ts';

/** A runbook without steps would pass without checking anything. */
export function* noStep({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook === undefined) return;
  const steps = mainSteps(runbook.sections);
  if (steps.some((step) => step.skipReason === undefined)) return;
  // `import` skips the steps that it cannot place, and a diagnosis shows them to a person.
  if (steps.length > 0 && isImported(runbook)) return;
  if (isOnlyToRead(runbook)) return;
  yield {
    code: 'check/no-step',
    span: lineSpan(lines, 1),
    message:
      steps.length === 0
        ? 'Unexpected runbook without a step, expected a `bash` or `sh` block'
        : 'Unexpected runbook whose steps are all skipped, expected one that runs',
    hint:
      steps.length === 0
        ? 'if the page only explains, write `runbook: { owner: NAME }`, or remove the key'
        : 'a page that only explains has no `runbook:` key',
  };
}
