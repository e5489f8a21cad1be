import type { Step } from '../../../model/runbook.ts';
import type { StepTrace } from '../changes/recognise.ts';
import { findDestroyingSubcommand } from '../changes/subcommands.ts';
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

/** The same goes for a tool that nobody has listed, if its subcommand is a word such as `delete`. */
export function* destroyingSubcommand({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, events, changes } of traces) {
    if (step.risk !== 'read-only') continue;
    const named = new Set(
      changes.filter((change) => isRefused(change, step)).map(({ at }) => at.start),
    );
    for (const event of events) {
      if (event.kind !== 'call' || named.has(event.at.start)) continue;
      const command = findDestroyingSubcommand(event.call);
      if (command === undefined) continue;
      named.add(event.at.start);
      yield {
        code: 'check/read-only-destruction',
        span: codeSpan(lines, step, event.at),
        message: `Unexpected \`${command}\` in a read-only step, expected \`risk=destructive\``,
        hint: 'if it only reads, put `<!-- runbook ignore check/read-only-destruction: the reason -->` above the step',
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

function isRefused({ risk, command, at }: StepTrace['changes'][number], { code }: Step): boolean {
  return risk === 'destructive' || !mayOnlyRead(command, code.slice(at.start));
}

/** An alert runs a read-only step without asking anybody, so it must have no other change either, such as `rm`. */
export function* readOnlyChange({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, changes } of traces) {
    if (step.risk !== 'read-only') continue;
    const change = changes.find((each) => each.risk === 'mutating' && isRefused(each, step));
    if (change === undefined) continue;
    yield {
      code: 'check/read-only-change',
      span: codeSpan(lines, step, change.at),
      message: `Unexpected \`${change.command}\` in a read-only step, expected \`risk=mutating\` or \`risk=destructive\``,
    };
  }
}
