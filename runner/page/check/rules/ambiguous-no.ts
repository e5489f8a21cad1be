// Finds changes that hang on a no which may be the error of a wrapper, such as an expired login of `kubectl exec`.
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
    if (!events.some((each) => each.kind === 'call' && isDoubted(each.call.name))) continue;
    const nodes = listStepNodes(step);
    const starts = listChangeStarts(trace, nodes);
    const found = nodes
      .flatMap((node) => listBranches(node, step.code.length))
      .filter(({ pos, end }) => starts.some((start) => start >= pos && start < end))
      .flatMap(listCauses);
    for (const [{ pos, end }, wrapper] of new Map(found))
      yield { ...describeDoubt(wrapper), span: codeSpan(lines, step, { start: pos, end }) };
  }
}

/** Many ordinary pages ask behind `sudo` or `timeout`, so those only get a warning. */
function describeDoubt(wrapper: string): Omit<Violation, 'span'> {
  const hint = (call: string) =>
    `let it print the answer, as in \`STATE=$(${call} sh -c '… && echo yes || echo no')\`, and test that`;
  if (isKubectl(wrapper))
    return {
      code: 'check/ambiguous-no',
      message:
        'Unexpected change that runs if `kubectl exec` fails, expected an answer that an expired login cannot give',
      hint: hint('kubectl exec … --'),
    };
  const isTimeout = wrapper === 'timeout';
  return {
    code: 'check/doubtful-no',
    message: `Unexpected change that also runs if \`${wrapper}\` ${isTimeout ? 'gives up' : 'is refused'}, expected an answer of the command itself`,
    hint: hint(isTimeout ? 'timeout 5' : wrapper),
  };
}

function isDoubted(name: string): boolean {
  return isKubectl(name) || /^(?:sudo|doas|timeout)$/.test(name);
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

/** Returns the calls whose failure may lead into the branch, each with the wrapper that may have failed. */
function listCauses(branch: Branch): readonly (readonly [CommandNode, string])[] {
  return branch.condition
    .flatMap((code) => (code.type === 'AndOr' ? code.commands : [code]))
    .filter((pipeline) => isNegated(pipeline) === branch.isTakenOnSuccess)
    .flatMap((pipeline) => listMembers(pipeline).slice(-1))
    .flatMap((command) => {
      const { wrappers, answers } = findExitSource(command);
      const doubted = wrappers.filter(isDoubted).filter((wrapper) => {
        // Behind `timeout`, a known question either stops the step, or takes silence for its no.
        if (wrapper === 'timeout') return answers.length === 0;
        // If the question has another code for its no, the runner stops at the 1 of the wrapper.
        return answers.length === 0 ? !branch.isHandler : answers.includes(1);
      });
      const wrapper = doubted.find(isKubectl) ?? doubted[0];
      return wrapper === undefined ? [] : [[command, wrapper] as const];
    });
}
