import { isBelow } from '../../../model/outline.ts';
import { listSteps } from '../../../model/run-order.ts';
import type { Heading, Step } from '../../../model/runbook.ts';
import { mayChange } from '../changes/may-change.ts';
import { type CheckedPage, lineSpan, type Violation } from '../rule.ts';

/** Reports a section that may be the page's Rollback or one of its steps. Either guess would do harm if it were wrong. */
export function* unclearRollback({ runbook, lines }: CheckedPage): Iterable<Violation> {
  if (runbook.runbook === undefined) return;
  const main = listSteps(runbook, 'setup', 'body').filter(
    ({ remedy, isRollback, skipReason }) => !isRollback && (remedy ?? skipReason) === undefined,
  );
  let settled = 0;
  for (const heading of runbook.headings ?? []) {
    const doubt = heading.line > settled ? describeDoubt(heading, main) : undefined;
    if (doubt === undefined) continue;
    // What the writer says of a section holds for the headings inside it.
    settled = heading.lastLine;
    yield {
      code: 'check/unclear-rollback',
      span: lineSpan(lines, heading.line),
      message: `It is unclear whether a run should take the section \`${heading.title}\`: ${doubt}`,
      hint: 'if it takes the other steps back, and should run only on request, call it `Rollback`; if it should run in its turn, write `<!-- runbook ignore check/unclear-rollback: the reason -->` above the heading',
    };
  }
}

function describeDoubt(heading: Heading, main: readonly Step[]): string | undefined {
  if (heading.role === 'numbered-rollback')
    return 'it has the name of a Rollback, but a number between other steps';
  if (heading.role !== 'like-rollback') return undefined;
  if (!main.some((step) => isBelow(heading, step) && mayChange(step))) return undefined;
  const change = main.findLast((step) => step.span.line < heading.line && mayChange(step));
  return change && `it sounds like a Rollback, but would run after the change \`${change.id}\``;
}
