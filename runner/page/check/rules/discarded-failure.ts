// Finds changes that depend on a command whose exit code bash discards: one in a substitution, or before a pipe.
import { type Command, parse, type SyntaxNode } from 'unbash';
import type { Step } from '../../../model/runbook.ts';
import { isChange } from '../../../model/step-class.ts';
import {
  findAssignedValue,
  hideSubstitutions,
  listNodes,
  listSubstitutions,
  nameCommand,
  type Substitution,
} from '../../bash/tree.ts';
import { onlyReads } from '../changes/only-reads.ts';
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

/** These change only the shell itself. The empty name is that of an assignment. */
const builtins =
  /^(?:|cd|export|local|declare|readonly|set|exit|return|break|continue|sleep|read)$/;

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

function findUnstoppable({ step, changes }: StepTrace): readonly Substitution[] {
  if (step.language !== 'shell' || !isChange(step)) return [];
  const nodes = listStepNodes(step);
  const starts = [
    ...changes.map(({ at }) => at.start),
    ...nodes.flatMap((node) => (node.type === 'Command' && mayChange(node, step) ? node.pos : [])),
  ];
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

function listStepNodes({ code }: Step): Nodes {
  const script = parse(code);
  return script.errors?.length ? [] : listNodes(script);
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

/** In a step that changes something, any program may be the one that does, unless it is known only to read. */
function mayChange(node: Command, step: Step): boolean {
  if (builtins.test(nameCommand(node))) return false;
  return !onlyReads({ ...step, code: hideSubstitutions(node, step.code) });
}

function firstLine(text: string): string {
  return text.split('\n', 1).join('');
}
