import { isChange } from '../../../model/step-class.ts';
import { onlyReads } from '../changes/only-reads.ts';
import { type CheckedPage, codeSpan, listReadersSteps, type Violation } from '../rule.ts';
import { findUnguarded } from '../shell/unguarded.ts';

/** The runner ends a step at its first failure, but the terminal into which a reader pastes it goes on. */
export function* unchainedChange({ runbook, traces, lines }: CheckedPage): Iterable<Violation> {
  const pasted = new Set(listReadersSteps(runbook));
  for (const { step, changes } of traces) {
    if (!pasted.has(step) || step.language !== 'shell' || step.risk === 'read-only') continue;
    const found = findUnguarded(step.code, { errexit: false, pipefail: true }).find(({ next }) =>
      isChange(step)
        ? !onlyReads({ ...step, code: step.code.slice(next.start, next.end) })
        : changes.some(({ at }) => at.start >= next.start && at.start < next.end),
    );
    if (found === undefined) continue;
    const [command] = found.command.split('\n');
    yield {
      code: 'check/unchained-change',
      span: codeSpan(lines, step, found.next),
      message: `Unexpected change after \`${command}\`, expected \`&&\` between them: a reader's terminal goes on after a failure`,
      hint: 'join the commands with `&&`, or give each a step of its own',
    };
  }
}
