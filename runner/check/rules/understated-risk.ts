import type { Step } from '../../model/runbook.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';

/** Readers must be warned of a step that destroys something, and every policy trusts `risk=read-only`. */
export function* understatedRisk({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, changes } of traces) {
    if (step.risk === 'destructive' || step.risk === 'unknown') continue;
    const named = new Set<number>();
    for (const { risk, command, at } of changes) {
      if (risk !== 'destructive' || named.has(at.start)) continue;
      named.add(at.start);
      yield {
        code: step.risk === 'read-only' ? 'check/read-only-destruction' : 'check/understated-risk',
        span: codeSpan(lines, step, at),
        message: `Unexpected \`${command}\` in ${describeRisk(step)}, expected \`risk=destructive\``,
      };
    }
  }
}

function describeRisk({ risk }: Step): string {
  return risk === 'unclassed' ? 'a step without `risk`' : `a ${risk} step`;
}
