// Finds changes that depend on a command whose exit code bash discards: one in a substitution, or before a pipe.
import type { SyntaxNode } from 'unbash';
import type { Step } from '../../../model/runbook.ts';
import { isChange } from '../../../model/step-class.ts';
import { findAssignedValue, listSubstitutions, type Substitution } from '../../bash/tree.ts';
import { listChangeStarts, listStepNodes, mayChange } from '../changes/possible-changes.ts';
import type { StepTrace } from '../changes/recognise.ts';
import { type CheckedPage, codeSpan, listReadersSteps, type Violation } from '../rule.ts';
import { inPipeline, mayFail } from '../shell/unguarded.ts';

type Nodes = readonly SyntaxNode[];

interface Discarded {
  readonly pos: number;
  readonly end: number;
  readonly text: string;
  readonly hint: string;
}

const assignFirst = 'assign it first, as in `VALUE=$(…) && command "$VALUE"`';

/** All commands of a pipeline start at once, so the runner cannot keep the later ones from running. */
export function* unstoppableChange({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const trace of traces) {
    for (const { pos, end, text } of findUnstoppable(trace)) {
      yield {
        code: 'check/unstoppable-change',
        span: codeSpan(lines, trace.step, { start: pos, end }),
        message: `Unexpected \`${firstLine(text)}\` before a pipe, expected its failure to stop the change after the pipe`,
        hint: assignFirst,
      };
    }
  }
}

function findUnstoppable(trace: StepTrace): readonly Substitution[] {
  const { step } = trace;
  if (step.language !== 'shell' || step.isByHand || !isChange(step)) return [];
  const nodes = listStepNodes(step);
  const starts = listChangeStarts(trace, nodes);
  return nodes
    .filter((node) => node.type === 'Pipeline')
    .flatMap(({ commands, end }) =>
      commands
        .filter((command) => starts.some((start) => start >= command.end && start < end))
        .flatMap(listDiscarded),
    );
}

/** The runner stops at such a failure, but the terminal into which a reader pastes the step goes on. */
export function* discardedFailure({ runbook, traces, lines }: CheckedPage): Iterable<Violation> {
  const pasted = new Set(listReadersSteps(runbook));
  for (const trace of traces) {
    const { step } = trace;
    if (!pasted.has(step) || step.language !== 'shell' || !isChange(step)) continue;
    if (findUnstoppable(trace).length > 0) continue;
    const nodes = listStepNodes(step);
    const changes = nodes.filter((node) => node.type === 'Command' && mayChange(node, step));
    const [found] = [...findInSubstitutions(nodes, changes), ...findInPipes(nodes, changes, step)];
    if (found === undefined) continue;
    yield {
      code: 'check/discarded-failure',
      span: codeSpan(lines, step, { start: found.pos, end: found.end }),
      message: `Unexpected \`${firstLine(found.text)}\` before a change, expected its failure to count: a reader's terminal goes on`,
      hint: found.hint,
    };
  }
}

function findInSubstitutions(nodes: Nodes, changes: Nodes): readonly Discarded[] {
  return nodes.flatMap((node) =>
    listDiscarded(node)
      .filter(({ end }) => changes.some((change) => change === node || change.pos >= end))
      .map(({ pos, end, text }) => ({ pos, end, text, hint: assignFirst })),
  );
}

function findInPipes(nodes: Nodes, changes: Nodes, { code }: Step): readonly Discarded[] {
  if (nodes.some((node) => node.type === 'Word' && node.value === 'pipefail')) return [];
  const hint = 'give the pipeline a step of its own, or assign what stands before the pipe first';
  return nodes.flatMap((node) => {
    if (node.type !== 'Pipeline' || !changes.some(({ pos }) => pos >= node.end)) return [];
    const { pos, end } = node;
    return inPipeline(node, code).map(({ command }) => ({ pos, end, text: command, hint }));
  });
}

/** Returns the command's substitutions that may fail without giving it their exit code. */
function listDiscarded(node: SyntaxNode): readonly Substitution[] {
  if (!isCommand(node)) return [];
  return listSubstitutions(node).filter(
    (each) =>
      each !== findAssignedValue(node) &&
      each.script?.commands.some(({ command }) => mayFail(command)),
  );
}

function isCommand(node: SyntaxNode): node is Parameters<typeof listSubstitutions>[0] {
  return /^(?:Command|Redirected|TestCommand|For|Case)$/.test(node.type);
}

function firstLine(text: string): string {
  return text.split('\n', 1).join('');
}
