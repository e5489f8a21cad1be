// Finds changes that would get only a part of their input, because the runner has to stop the writer of their pipe halfway.
import type { CommandNode, Statement, SyntaxNode } from 'unbash';
import { isChange } from '../../../model/step-class.ts';
import { findExitSource } from '../../bash/exit-source.ts';
import { isHarmless } from '../../bash/harmless.ts';
import { listNodes, listSubstitutions, nameCommand, withoutRedirections } from '../../bash/tree.ts';
import { listStepNodes } from '../changes/possible-changes.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import { mayFail } from '../shell/unguarded.ts';
import { logFile } from './emptied-file.ts';

/** The bodies of the page's functions. */
type Functions = ReadonlyMap<string, SyntaxNode>;

/** After a failure, the runner lets a writer go on only while it changes nothing. By then, its reader has started. */
export function* cutOffInput({ traces, lines }: CheckedPage): Iterable<Violation> {
  const functions = new Map<string, SyntaxNode>();
  for (const { step } of traces) {
    if (step.language !== 'shell' || step.isByHand) continue;
    const nodes = listStepNodes(step);
    for (const { name, body } of nodes.filter((node) => node.type === 'Function'))
      functions.set(name.value, body);
    if (!isChange(step)) continue;
    for (const writer of nodes.flatMap(listFeedingWriters)) {
      if (!listReached(writer, functions).some((node) => stopsHalfway(node, functions))) continue;
      yield {
        code: 'check/unstoppable-change',
        span: codeSpan(lines, step, { start: writer.pos, end: writer.end }),
        message:
          'Unexpected list of commands that feeds a change, expected a whole input: a failure would stop the list halfway, after the change has begun to read',
        hint: 'collect the input first, as in `TEXT=$(first && second) && command <<<"$TEXT"`, or in a file',
      };
    }
  }
}

/** Returns the commands before a pipe, or in `<(…)`, whose output a change takes. */
function listFeedingWriters(node: SyntaxNode): readonly SyntaxNode[] {
  if (node.type === 'Pipeline')
    return node.commands.slice(0, Math.max(node.commands.findLastIndex(consumes), 0));
  if ((node.type !== 'Command' && node.type !== 'Redirected') || !consumes(node)) return [];
  return listSubstitutions(node).filter(({ text }) => text.startsWith('<('));
}

function consumes(node: CommandNode): boolean {
  if (node.type === 'Command') return !isHarmless(node) && !onlyLogs(node);
  // A loop that reads line by line has checks of its own, which stop it too.
  if (withoutRedirections(node).type === 'While') return !isHarmless(node);
  return listNodes(node).some((each) => isCommand(each) && !isHarmless(each));
}

function onlyLogs(node: CommandNode): boolean {
  const { name, args } = findExitSource(node);
  if (name !== 'tee') return /^(?:logger|systemd-cat|ts)$/.test(name);
  return args.every((each) => /^(?:-|\/dev\/(?:std|tty))/.test(each) || logFile.test(each));
}

/** Returns the nodes of the code, and those of the functions that it calls. */
function listReached(code: SyntaxNode, functions: Functions): readonly SyntaxNode[] {
  const reached = new Set(listNodes(code));
  for (const node of reached) {
    const body = functions.get(nameCommand(node));
    for (const each of body === undefined ? [] : listNodes(body)) reached.add(each);
  }
  return [...reached];
}

/** Returns whether bash would go on to a change after a failure in this list or loop. */
function stopsHalfway(node: SyntaxNode, functions: Functions): boolean {
  const mayChange = (code: SyntaxNode) =>
    listReached(code, functions).some(
      (each) => isCommand(each) && !functions.has(nameCommand(each)) && !isHarmless(each),
    );
  if (node.type === 'For' || node.type === 'ArithmeticFor' || node.type === 'While')
    return node.body.commands.some(mayStop) && mayChange(node);
  if (node.type !== 'CompoundList' && node.type !== 'Script') return false;
  const first = node.commands.findIndex(mayStop);
  return first >= 0 && node.commands.slice(first + 1).some(mayChange);
}

function mayStop({ command }: Statement): boolean {
  if (mayFail(command)) return true;
  const substitutions = command.type === 'Command' ? listSubstitutions(command) : [];
  return substitutions.some(({ script }) => script?.commands.some(mayStop));
}

function isCommand(node: SyntaxNode): node is CommandNode {
  return node.type === 'Command' || node.type === 'Redirected';
}
