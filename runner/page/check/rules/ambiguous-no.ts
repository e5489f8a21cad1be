// Finds changes that run if `kubectl exec` says no, which no exit code and no message tells from an expired login.
import type { AndOr, CommandNode, CompoundList, If, Statement, SyntaxNode } from 'unbash';
import { findExitSource } from '../../bash/exit-source.ts';
import { findEnding, isNegated, listMembers } from '../../bash/tree.ts';
import { listChangeStarts, listStepNodes } from '../changes/possible-changes.ts';
import { type CheckedPage, codeSpan, listReadersSteps, type Violation } from '../rule.ts';

type Code = Statement['command'];

/** The code between two offsets runs if a condition has a certain result. */
interface Branch {
  readonly condition: readonly Code[];
  readonly isTakenOnSuccess: boolean;
  readonly pos: number;
  readonly end: number;
  /** It follows `||` or leaves the step, so it may just as well handle the failure of a command. */
  readonly isHandler?: boolean;
}

const leaves = /^(?:exit|return|break|continue)$/;

export function* ambiguousNo({ runbook, traces, lines }: CheckedPage): Iterable<Violation> {
  const steps = new Set(listReadersSteps(runbook));
  for (const trace of traces.filter(({ step }) => steps.has(step))) {
    const { step, events } = trace;
    if (!events.some((each) => each.kind === 'call' && isKubectl(each.call.name))) continue;
    const nodes = listStepNodes(step);
    const starts = listChangeStarts(trace, nodes);
    const found = nodes
      .flatMap((node) => listBranches(node, step.code.length))
      .filter(({ pos, end }) => starts.some((start) => start >= pos && start < end))
      .flatMap(listCauses);
    for (const { pos, end } of new Set(found)) {
      yield {
        code: 'check/ambiguous-no',
        span: codeSpan(lines, step, { start: pos, end }),
        message:
          'Unexpected change that runs if `kubectl exec` fails, expected an answer that an expired login cannot give',
        hint: "let it print the answer, as in `STATE=$(kubectl exec … -- sh -c '… && echo yes || echo no')`, and test that",
      };
    }
  }
}

function isKubectl(name: string): boolean {
  return name === 'kubectl' || name === 'oc';
}

function listBranches(node: SyntaxNode, endOfStep: number): readonly Branch[] {
  if (node.type === 'If') return listInIf(node, endOfStep);
  if (node.type === 'AndOr') return listInChain(node, endOfStep);
  if (node.type !== 'While') return [];
  const condition = takeLast(node.clause);
  const repeatsOnSuccess = node.kind === 'while';
  return [
    { condition, isTakenOnSuccess: repeatsOnSuccess, pos: node.body.pos, end: node.body.end },
    { condition, isTakenOnSuccess: !repeatsOnSuccess, pos: node.end, end: endOfStep },
  ];
}

function listInIf(node: If, endOfStep: number): readonly Branch[] {
  return [node, ...node.elif].flatMap(({ clause, then }) => {
    const condition = takeLast(clause);
    const yes = { condition, isTakenOnSuccess: true, pos: then.pos, end: then.end };
    const end = endsByLeaving(then) ? endOfStep : node.end;
    const no = { condition, isTakenOnSuccess: false, pos: then.end, end };
    return [
      { ...yes, isHandler: endsByLeaving(then) },
      { ...no, isHandler: node.else !== undefined && endsByLeaving(node.else) },
    ];
  });
}

function listInChain({ commands, operators, end }: AndOr, endOfStep: number): readonly Branch[] {
  return commands.slice(1).flatMap((operand, index) => {
    const isTakenOnSuccess = operators[index] === '&&';
    // In `a || b && c`, the failure of `a` alone does not lead to `c`.
    const first = isTakenOnSuccess ? index : operators.lastIndexOf('||', index - 1) + 1;
    const condition = commands.slice(Math.min(first, index), index + 1);
    const branch = { condition, isTakenOnSuccess, isHandler: !isTakenOnSuccess };
    const own = { ...branch, pos: operand.pos, end: operand.end };
    if (!leaves.test(findEnding(operand))) return [own];
    return [{ condition, isTakenOnSuccess: !isTakenOnSuccess, pos: end, end: endOfStep }];
  });
}

function takeLast({ commands }: CompoundList): readonly Code[] {
  return commands.slice(-1).map(({ command }) => command);
}

function endsByLeaving(list: CompoundList): boolean {
  return takeLast(list).some((last) => leaves.test(findEnding(last)));
}

/** Returns the calls of `kubectl exec` whose failure may lead into the branch. */
function listCauses({ condition, isTakenOnSuccess, isHandler }: Branch): readonly CommandNode[] {
  return condition
    .flatMap((code) => (code.type === 'AndOr' ? code.commands : [code]))
    .filter((pipeline) => isNegated(pipeline) === isTakenOnSuccess)
    .flatMap((pipeline) => listMembers(pipeline).slice(-1))
    .filter((command) => {
      const { wrappers, answers } = findExitSource(command);
      if (!wrappers.some(isKubectl)) return false;
      // If the question has another code for its no, the runner stops at the 1 of kubectl.
      return answers.length === 0 ? !isHandler : answers.includes(1);
    });
}
