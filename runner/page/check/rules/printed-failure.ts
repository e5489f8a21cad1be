// Finds exit codes that a step keeps from the runner, and then only prints.
import type { Statement, SyntaxNode } from 'unbash';
import type { Step } from '../../../model/runbook.ts';
import { isChange } from '../../../model/step-class.ts';
import { namesNeededBy } from '../../../model/step-variables.ts';
import { listAssigned } from '../../bash/assignments.ts';
import { writesFile } from '../../bash/harmless.ts';
import { beginsByReading, expands, listNodes, nameCommand } from '../../bash/tree.ts';
import { listStepNodes, mayChange } from '../changes/possible-changes.ts';
import { type CheckedPage, codeSpan, saysWhatComesOut, type Violation } from '../rule.ts';
import { mayFail } from '../shell/unguarded.ts';

/** The runner leaves a failure to the next command if that saves `$?`, or reads `$PIPESTATUS`. */
export function* printedFailure({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step } of traces) {
    if (step.language !== 'shell' || step.isByHand || !isChange(step)) continue;
    const nodes = listStepNodes(step);
    if (nodes.some(allowsFailures)) continue;
    const others = traces.map((trace) => trace.step).filter((other) => other !== step);
    for (const { command, pos, end } of nodes.flatMap(listSuccessors)) {
      if (!onlyPrintsCode(command, nodes, others)) continue;
      const leadsToChange = nodes.some(
        (node) => node.type === 'Command' && node.pos >= end && mayChange(node, step),
      );
      // A sample of the output may well test the printed code, but only after the step has ended.
      if (!leadsToChange && saysWhatComesOut(step)) continue;
      yield {
        code: 'check/printed-failure',
        span: codeSpan(lines, step, { start: pos, end }),
        message: 'Unexpected exit code that is only printed, expected a failure to stop the step',
        hint: 'leave it to the runner, which shows it, or test it, as in `[ "$CODE" = 0 ]`; write `|| true` if the command may fail',
      };
    }
  }
}

function allowsFailures(node: SyntaxNode): boolean {
  if (node.type !== 'Command' || nameCommand(node) !== 'set') return false;
  return node.args.some(({ text }) => /^\+[a-z]*e|^errexit$/.test(text));
}

/** Returns the statements of a list that follow one which may fail. */
function listSuccessors(node: SyntaxNode): readonly Statement[] {
  if (node.type !== 'Script' && node.type !== 'CompoundList') return [];
  return node.commands.filter((_, index) => {
    const above = node.commands[index - 1];
    return above !== undefined && !above.background && mayFail(above.command);
  });
}

function onlyPrintsCode(
  command: Statement['command'],
  nodes: readonly SyntaxNode[],
  others: readonly Step[],
): boolean {
  if (command.type !== 'Command') return false;
  const readsPipe = beginsByReading('PIPESTATUS', command);
  if (prints(command)) return readsPipe;
  if (!readsPipe && !beginsByReading('?', command)) return false;
  const names = listAssigned(command).flatMap(({ name, extent }) =>
    extent === 'command' ? [] : name,
  );
  if (names.length === 0 || nameCommand(command) === 'export') return false;
  const printed = new Set(nodes.filter(prints).flatMap(listNodes));
  // Text in single quotes may be the code of a trap.
  const uses = (name: string, node: SyntaxNode) =>
    expands(name, node) || (node.type === 'SingleQuoted' && node.value.includes(name));
  return names.every(
    (name) =>
      !nodes.some((node) => !printed.has(node) && uses(name, node)) &&
      !others.some((other) => namesNeededBy(other).includes(name)),
  );
}

function prints(node: SyntaxNode): boolean {
  if (node.type !== 'Command' || !/^(?:echo|printf)$/.test(nameCommand(node))) return false;
  return node.args[0]?.text !== '-v' && !writesFile(node);
}
