import { type CheckedPage, stepSpan, type Violation } from '../rule.ts';

/** Only a check for harm may end without a verdict. Anywhere else, later steps would rely on what nobody has seen. */
export function* misplacedUnchecked({ runbook, lines }: CheckedPage): Iterable<Violation> {
  for (const { title, steps } of runbook.sections) {
    if (title === 'Always' && runbook.runbook === undefined) continue;
    if (title === 'Audit' && runbook.fixture !== undefined) continue;
    for (const step of steps.filter(({ uncheckedCode }) => uncheckedCode !== undefined)) {
      yield {
        code: 'check/scenario-section',
        span: stepSpan(lines, step),
        message:
          'Unexpected `unchecked` on this step, expected it only below `## Always` in a scenario or a fixture',
      };
    }
  }
}
