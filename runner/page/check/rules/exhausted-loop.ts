// Finds changes that follow a loop of attempts, and run although every attempt has got a no.
import type { AndOr, SyntaxNode } from 'unbash';
import { isHarmless } from '../../bash/harmless.ts';
import { expands, listNodes, nameCommand } from '../../bash/tree.ts';
import { listChangeStarts, listStepNodes } from '../changes/possible-changes.ts';
import { type CheckedPage, codeSpan, listReadersSteps, type Violation } from '../rule.ts';

type Loop = Extract<SyntaxNode, { type: 'For' | 'ArithmeticFor' }>;

export function* exhaustedLoop({ runbook, traces, lines }: CheckedPage): Iterable<Violation> {
  const steps = new Set(listReadersSteps(runbook));
  for (const trace of traces.filter(({ step }) => steps.has(step))) {
    const { step } = trace;
    if (!step.shell?.calls?.includes('break')) continue;
    const nodes = listStepNodes(step);
    const starts = listChangeStarts(trace, nodes);
    for (const { pos, end } of nodes.flatMap(listCommandsAfterLoops)) {
      if (!starts.includes(pos)) continue;
      yield {
        code: 'check/exhausted-loop',
        span: codeSpan(lines, step, { start: pos, end }),
        message:
          'Unexpected change that also runs if every attempt of the loop above has failed, expected it to need a success',
        hint: 'wait in a step of its own with `within=`, or ask once more, as in `probe && change`',
      };
    }
  }
}

/** Anything but a plain command, such as `if` or `probe && change`, may look at the loop's result. */
function listCommandsAfterLoops(list: SyntaxNode): readonly SyntaxNode[] {
  if (list.type === 'AndOr') return listChained(list);
  if (list.type !== 'Script' && list.type !== 'CompoundList') return [];
  const commands = list.commands.map(({ command }) => command);
  return commands.flatMap((loop, index) => {
    if (!isLoop(loop) || !mayRunOut(loop)) return [];
    const next = commands.slice(index + 1).find((command) => !onlyShows(command));
    return next?.type === 'Command' ? [next] : [];
  });
}

/** `&&` is no help after a loop that ends with `sleep`, because that gives the loop its exit code. */
function listChained({ commands, operators }: AndOr): readonly SyntaxNode[] {
  return commands.slice(1).filter((_, index) => {
    const loop = commands[index];
    if (operators[index] !== '&&' || !isLoop(loop)) return false;
    return mayRunOut(loop) && onlyShows(loop.body.commands.at(-1)?.command);
  });
}

function isLoop(node: SyntaxNode | undefined): node is Loop {
  return node?.type === 'For' || node?.type === 'ArithmeticFor';
}

function onlyShows(node: SyntaxNode | undefined): boolean {
  return /^(?:echo|printf|sleep)$/.test(nameCommand(node));
}

/** A loop that uses its variable searches a list, and one with `exit` has thought of its end. */
function mayRunOut(loop: Loop): boolean {
  const commands = listNodes(loop.body).filter((node) => node.type === 'Command');
  const names = commands.map(nameCommand);
  if (!names.includes('break') || names.includes('exit') || names.includes('return')) return false;
  if (loop.type !== 'For') return true;
  const used = commands.filter((command) => !isHarmless(command)).flatMap(listNodes);
  return !used.some((node) => expands(loop.name.value, node));
}
