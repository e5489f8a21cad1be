// Finds the failures before a change that `set -e` does not see either.
import { type Command, parse, type Statement, type SyntaxNode } from 'unbash';
import { findExitSource, findLastSource } from '../../bash/exit-source.ts';
import { isHarmless } from '../../bash/harmless.ts';
import {
  beginsByReading,
  findAssignedValue,
  findEnding,
  listMembers,
  listNodes,
  listSubstitutions,
} from '../../bash/tree.ts';
import { mayFail } from './unguarded.ts';

export interface Unseen {
  /** `chain`: it stands before `&&`. `substitution`: it is part of a word. */
  readonly kind: 'chain' | 'substitution';
  readonly command: string;
}

/** These only describe the host or take a name apart. */
const dependable = /^(?:basename|dirname|hostname|id|nproc|pwd|uname|whoami)$/;

export function findBeyondErrexit(code: string): readonly Unseen[] {
  const script = parse(code);
  const nodes = script.errors?.length ? [] : listNodes(script);
  const changes = nodes.filter((node) => node.type === 'Command' && !isHarmless(node));
  return nodes.flatMap((node): readonly Unseen[] => {
    if (node.type === 'Command') return inWords(node, changes);
    if (node.type !== 'Script' && node.type !== 'CompoundList') return [];
    return node.commands.flatMap((statement, index) => {
      const next = node.commands[index + 1];
      const isFollowed = changes.some(({ pos }) => pos >= statement.end && pos < node.end);
      return isFollowed && !beginsByReading('?', next) ? inChain(statement, code) : [];
    });
  });
}

function inChain({ command, background }: Statement, code: string): readonly Unseen[] {
  if (command.type !== 'AndOr' || background || command.operators.includes('||')) return [];
  if (/^(?:break|continue|return|exit)$/.test(findEnding(command.commands.at(-1)))) return [];
  return command.commands
    .slice(0, -1)
    .filter(mayFail)
    .filter((each) => listMembers(each).every((one) => findExitSource(one).answers.length === 0))
    .map(({ pos, end }) => ({ kind: 'chain', command: code.slice(pos, end) }));
}

function inWords(node: Command, changes: readonly SyntaxNode[]): readonly Unseen[] {
  const feedsChange = changes.includes(node);
  const sets = /^(?:export|local|declare|readonly)$/.test(node.name?.value ?? '');
  if (!feedsChange && !(sets && changes.some(({ pos }) => pos >= node.end))) return [];
  return listSubstitutions(node)
    .filter((each) => each !== findAssignedValue(node))
    .filter(({ script }) => script?.commands.some(({ command }) => mayFail(command)))
    .filter(({ script }) => !dependable.test(findLastSource(script?.commands ?? []).name))
    .map(({ text }) => ({ kind: 'substitution', command: text }));
}
