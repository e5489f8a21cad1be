import type { Step } from '../../../model/runbook.ts';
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

/** Matches the commands with which a step keeps its output, such as `> report.txt` and `tee`. */
const keepsOutput = /^(?:> .*|tee|mkdir|touch|curl -o|wget -O)$/;
/** Matches a word that begins with `/` or `~`. */
const fixedPath = /[\s"'=>][/~]/;

/** A POST may carry a query, and a place that a variable names may be a folder for notes. `rest` is the step from the command on. */
function mayOnlyRead(command: string, rest: string): boolean {
  if (command.endsWith('POST')) return true;
  const [line = ''] = rest.split('\n', 1);
  return keepsOutput.test(command) && !fixedPath.test(command.startsWith('>') ? command : line);
}

/** An alert runs a read-only step without asking anybody, so it must have no other change either, such as `rm`. */
export function* readOnlyChange({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, changes } of traces) {
    if (step.risk !== 'read-only') continue;
    const change = changes.find(
      ({ risk, command, at }) =>
        risk === 'mutating' && !mayOnlyRead(command, step.code.slice(at.start)),
    );
    if (change === undefined) continue;
    yield {
      code: 'check/read-only-change',
      span: codeSpan(lines, step, change.at),
      message: `Unexpected \`${change.command}\` in a read-only step, expected \`risk=mutating\` or \`risk=destructive\``,
    };
  }
}
