import { type CheckedPage, lineSpan, type Violation } from '../rule.ts';

const placeholder = 'Describe here how to undo the changes.';

/** The site publishes the rollback, so the sentence that `import` of release 0.4 has put there must be replaced. */
export function* unwrittenRollback({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook?.rollback !== placeholder) return;
  const index = lines.findIndex((text) => /\brollback["']?:/.test(text));
  yield {
    code: 'check/unwritten-rollback',
    span: lineSpan(lines, Math.max(index + 1, 1)),
    message: 'Unexpected placeholder as the `rollback`, expected how to undo the changes',
    hint: 'if the page changes nothing, write `Nothing to undo.`',
  };
}
