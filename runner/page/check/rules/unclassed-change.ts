import { gravest } from '../changes/change.ts';
import { type CheckedPage, codeSpan, stepSpan, type Violation } from '../rule.ts';

/** The author decides what a step does to a system; the runner only knows the usual commands. */
export function* unclassedChange({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, changes } of traces) {
    if (step.risk === 'unknown')
      yield {
        code: 'check/unknown-risk',
        span: stepSpan(lines, step),
        message: 'Unexpected `risk=unknown`, expected `read-only`, `mutating` or `destructive`',
        hint: 'until then, policies treat the step as destructive',
      };
    const change = gravest(changes);
    // Destruction has a rule of its own.
    if (step.risk !== 'unclassed' || change?.risk !== 'mutating') continue;
    yield {
      code: 'check/unclassed-change',
      span: codeSpan(lines, step, change.at),
      message: `Unexpected \`${change.command}\` in a step without \`risk\`, expected \`risk=mutating\``,
      hint: 'if it changes nothing that matters, write `risk=read-only`',
    };
  }
}
