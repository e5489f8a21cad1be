import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';

/** Readers must be warned of a step that destroys something. */
export function* understatedRisk({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, changes } of traces) {
    if (step.isMarkedReadOnly || step.risk === 'destructive' || step.risk === 'unknown') continue;
    const kind = step.risk === 'mutating' ? 'a mutating step' : 'a step without `risk`';
    const named = new Set<number>();
    for (const { risk, command, at } of changes) {
      if (risk !== 'destructive' || named.has(at.start)) continue;
      named.add(at.start);
      yield {
        code: 'check/understated-risk',
        span: codeSpan(lines, step, at),
        message: `Unexpected \`${command}\` in ${kind}, expected \`risk=destructive\``,
      };
    }
  }
}
