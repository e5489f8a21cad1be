import type { Runbook } from '../../../model/runbook.ts';
import { isChange } from '../../../model/step-class.ts';
import { listReadersSteps, stepSpan, type Violation } from '../rule.ts';

const commentMarks: Readonly<Record<string, string>> = { node: '//', sql: '--' };

/** A longer line counts as several, so that joining lines does not help. */
const lineWidth = 120;

export function* findLongChanges(
  runbook: Runbook,
  lines: readonly string[],
  limit = 5,
): Iterable<Violation> {
  for (const step of listReadersSteps(runbook).filter(isChange)) {
    const length = step.code
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => !line.startsWith(commentMarks[step.language] ?? '#'))
      .reduce((sum, line) => sum + Math.ceil(line.length / lineWidth), 0);
    if (length <= limit) continue;
    yield {
      code: 'check/long-change',
      span: stepSpan(lines, step),
      message: `Unexpected change of ${length} lines, expected at most ${limit} of up to ${lineWidth} characters`,
      hint: 'split the step, or move its logic into a tested program',
    };
  }
}
