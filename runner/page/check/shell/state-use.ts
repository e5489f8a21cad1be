// What a step leaves behind in its shell, and what it expects to find there.

import { type Command, parse, type SyntaxNode } from 'unbash';
import { listAssigned } from '../../bash/assignments.ts';
import { listChildren } from '../../bash/tree.ts';
import type { Offsets } from './trace.ts';

/** Names are written as they are used: `$name` for a variable, `name` for a function or an alias. */
export interface StateUse {
  readonly defined: Set<string>;
  /** The first use of each name that the step has not defined by then. */
  readonly needed: Map<string, Offsets>;
  /** Lasting state that commands use without naming it, such as `cd`, `set -e` or `export NAME`. */
  readonly settings: Map<string, Offsets>;
  /** The settings that it makes for itself, also those that do not last. */
  readonly made: Set<string>;
}

interface StateScope {
  readonly use: StateUse;
  /** Every name defined so far, also in subshells. */
  readonly own: Set<string>;
  readonly isLasting: boolean;
}

export function readStateUse(code: string): StateUse {
  const use: StateUse = {
    defined: new Set(),
    needed: new Map(),
    settings: new Map(),
    made: new Set(),
  };
  visit(parse(code), { use, own: new Set(), isLasting: true });
  return use;
}

function visit(node: SyntaxNode, outer: StateScope): void {
  const isBackground = node.type === 'Statement' && node.background === true;
  const isApart =
    /^(?:Subshell|CommandExpansion|ProcessSubstitution|Function)$/.test(node.type) ||
    (node.type === 'Pipeline' && node.commands.length > 1);
  const place = isApart || isBackground ? { ...outer, isLasting: false } : outer;
  if (node.type === 'Function') define(node.name.value, outer);
  else if (node.type === 'For' || node.type === 'Select') {
    for (const word of node.wordlist ?? []) visit(word, place);
    defineVariables(node, place);
  } else if (node.type === 'SimpleExpansion') need(node.text, node, place);
  else if (node.type === 'ParameterExpansion') need(`$${node.parameter}`, node, place);
  else if (node.type === 'ArithmeticWord') need(`$${/\w+/.exec(node.value)}`, node, place);
  else if (node.type === 'Assignment' && node.append) need(`$${node.name}`, node, place);
  else if (node.type === 'ArithmeticBinary' && node.operator === '=' && 'value' in node.left) {
    visit(node.right, place);
    defineVariables(node, place);
  }
  for (const child of listChildren(node)) visit(child, place);
  if (node.type === 'Assignment') place.own.add(`$${node.name}`);
  defineVariables(node, place);
  if (node.type === 'Command') noteCommand(node, place);
  if (node.type.endsWith('Command')) define('$?', place);
  if (isBackground) for (const name of ['$!', 'wait', 'jobs']) define(name, outer);
}

function defineVariables(node: SyntaxNode, place: StateScope): void {
  for (const { name, extent } of listAssigned(node))
    if (extent !== 'command') define(`$${name}`, place);
}

function define(name: string, { use, own, isLasting }: StateScope): void {
  own.add(name);
  if (isLasting) use.defined.add(name);
}

function need(name: string, { pos, end }: SyntaxNode, { use, own }: StateScope): void {
  if (!own.has(name) && !use.needed.has(name)) use.needed.set(name, { start: pos, end });
}

function noteCommand(node: Command, place: StateScope): void {
  const program = node.name?.value ?? '';
  if (node.name) need(program, node.name, place);
  const args = (node.name ? node.suffix : node.prefix).flatMap((part) => {
    if (part.type === 'Assignment') return part.name;
    return part.type === 'Word' ? part.value : [];
  });
  const names = args.filter((word) => /^[A-Za-z_]\w*$/.test(word));
  if (program === 'alias') for (const word of args) define(word.replace(/=.*/s, ''), place);
  const { settings, made } = place.use;
  for (const [setting, isUndone] of listSettings(program, args, names)) {
    made.add(setting);
    if (!place.isLasting) continue;
    if (isUndone) settings.delete(setting);
    else settings.set(setting, { start: node.pos, end: node.end });
  }
}

const optionLetters = {
  errexit: 'e',
  nounset: 'u',
  noglob: 'f',
  noclobber: 'C',
  allexport: 'a',
  pipefail: 'pipefail',
};

/** Each with whether the command takes it back. */
function listSettings(
  program: string,
  args: readonly string[],
  names: readonly string[],
): readonly (readonly [string, boolean])[] {
  const [first = ''] = args;
  switch (program) {
    case 'cd':
    case 'pushd':
    case 'popd':
      return [['cd', program === 'popd' || first === '-' || first === '$OLDPWD']];
    case 'set':
      return Object.entries(optionLetters).flatMap(([name, letter]) => {
        const sign = new RegExp(`(?:^| )([-+])\\w*(?:o ${name}|${letter})`).exec(
          args.join(' '),
        )?.[1];
        return sign && first !== '--' ? [[`set -o ${name}`, sign === '+'] as const] : [];
      });
    case 'shopt':
      return names.map((name) => [`shopt ${name}`, first !== '-s']);
    case 'trap':
      return args.length > 1 ? [['trap', first === '-']] : [];
    case 'umask':
    case 'ulimit':
      return args.some((word) => !word.startsWith('-')) ? [[program, false]] : [];
    case '.':
    case 'source':
      return [[`source ${first}`, false]];
    case 'eval':
      return first.startsWith('$(') ? [[`eval ${first}`, false]] : [];
    case 'exec':
      return args.length === 0 ? [['exec', false]] : [];
    case 'export':
    case 'unset':
      return names.map((name) => [`export ${name}`, program === 'unset']);
    case '':
      return names
        .filter((name) => /^(?:PATH|HOME|IFS|LANG)$/.test(name))
        .map((name) => [`export ${name}`, false]);
    default:
      return [];
  }
}
