// Says which variables one node of the syntax tree sets. Nothing else decides that.
import type { Assignment, Command, CommandArgument, Redirection, SyntaxNode, Word } from 'unbash';
import { findOnlyVariable, isLiteral, readName } from './words.ts';

export interface Assigned {
  readonly name: string;
  /** What the variable gets, if one word says it. */
  readonly word?: Word;
  /** The variable may keep some or all of its value, as in `LIST+=a`, `LIST[1]=a` and `${LIST:=a}`. */
  readonly isPartial?: boolean;
  /** It lasts for one command, or for the function that declares it. */
  readonly extent?: 'command' | 'function';
}

const declarations = new Set(['declare', 'export', 'local', 'readonly', 'typeset']);

/** Returns what the node itself sets, without the nodes below it. */
export function listAssigned(node: SyntaxNode): readonly Assigned[] {
  switch (node.type) {
    case 'Command':
      return [...listPrefixed(node), ...listSetByBuiltin(node)];
    case 'For':
    case 'Select':
      return named(node.name.value);
    case 'Coproc':
      return named(node.name?.value ?? 'COPROC', `${node.name?.value ?? 'COPROC'}_PID`);
    case 'Redirect':
    case 'HereDoc':
    case 'HereString':
      return listOpened(node);
    case 'ParameterExpansion':
      return node.operation?.type === 'Default' && node.operation.operator.endsWith('=')
        ? [{ name: node.parameter, isPartial: true }]
        : [];
    case 'ArithmeticBinary': {
      const isAssignment = /^(?:[-+*/%&|^]|<<|>>)?=$/.test(node.operator);
      return isAssignment && node.left.type === 'ArithmeticWord' ? named(node.left.value) : [];
    }
    case 'ArithmeticUnary': {
      const isStep = node.operator === '++' || node.operator === '--';
      return isStep && node.operand.type === 'ArithmeticWord' ? named(node.operand.value) : [];
    }
    default:
      return [];
  }
}

/** Returns the variables that a command puts into the environment of programs, or takes out of it. */
export function listExported({ name, args }: Command): readonly string[] {
  const program = name?.value ?? '';
  if (program !== 'unset' && !declarations.has(program)) return [];
  const { options, operands } = splitOptions(args);
  const exports = program === 'export' || program === 'unset' || options.has('x');
  if (!exports || options.has('f')) return [];
  return operands.flatMap(
    (each) => (each.type === 'Word' ? readName(each.value) : each.name) ?? [],
  );
}

/** Returns whether the command sets variables without naming them, as `source` and `export $(xargs < a.env)` do. */
export function isLoader({ name, args }: Command): boolean {
  const program = name?.value ?? '';
  if (program === '.' || program === 'source' || program === 'eval') return true;
  if (!declarations.has(program)) return false;
  return splitOptions(args).operands.some(
    (each) => each.type === 'Word' && readName(each.value) === undefined,
  );
}

/** Returns the value that a variable gets, or the variable that it copies, as far as the code shows it. */
export function describeValue({ word, isPartial }: Assigned): { value?: string; copyOf?: string } {
  if (word === undefined) return {};
  const copyOf = findOnlyVariable(word);
  if (copyOf !== undefined) return { copyOf };
  return isLiteral(word) && !isPartial ? { value: word.value } : {};
}

function named(...texts: readonly (string | undefined)[]): Assigned[] {
  return texts.flatMap((text) => readName(text ?? '') ?? []).map((name) => ({ name }));
}

function fromAssignment({ name, value, append, index }: Assignment): Assigned {
  const isPartial = append === true || index !== undefined;
  return { name, isPartial, ...(value.type === 'Word' && { word: value }) };
}

/** `exec {lock}> FILE` sets `lock` to the number of a new descriptor, and `exec {lock}>&-` closes that. */
function listOpened(node: Redirection): readonly Assigned[] {
  const { descriptor } = node;
  const isClosed = node.type === 'Redirect' && node.target?.value === '-';
  return descriptor?.type === 'FileDescriptorVariable' && !isClosed ? named(descriptor.name) : [];
}

function listPrefixed({ name, prefix }: Command): readonly Assigned[] {
  const assigned = prefix.filter((part) => part.type === 'Assignment').map(fromAssignment);
  return name === undefined ? assigned : assigned.map((each) => ({ ...each, extent: 'command' }));
}

function listSetByBuiltin({ name, args }: Command): readonly Assigned[] {
  const program = name?.value ?? '';
  if (declarations.has(program)) return listDeclared(program, args);
  switch (program) {
    case 'read': {
      const { options, operands } = splitOptions(args, 'adinNptu');
      const names = [options.get('a') ?? [], operands.map(readText)].flat();
      return names.length > 0 ? named(...names) : named('REPLY');
    }
    case 'mapfile':
    case 'readarray':
      return named(splitOptions(args, 'CcdnOsu').operands.map(readText)[0] ?? 'MAPFILE');
    case 'printf':
      return named(splitOptions(args, 'v').options.get('v'));
    case 'wait':
      return named(splitOptions(args, 'p').options.get('p'));
    case 'getopts':
      return named(args.map(readText)[1], 'OPTARG', 'OPTIND');
    case 'let':
      return named(...args.map((each) => readText(each).replaceAll(' ', '')));
    default:
      return [];
  }
}

function listDeclared(program: string, args: readonly CommandArgument[]): readonly Assigned[] {
  const { options, operands } = splitOptions(args);
  if (['f', 'F', 'p'].some((letter) => options.has(letter))) return [];
  const isGlobal = program === 'export' || program === 'readonly' || options.has('g');
  const assigned = operands.flatMap((each): Assigned[] => {
    if (each.type === 'Assignment') return [fromAssignment(each)];
    if (each.value.includes('=')) return named(each.value);
    // `export NAME` only passes on the value that it finds, and `declare NAME` keeps that too.
    if (program === 'export' || program === 'readonly') return [];
    return named(each.value).map((one) => ({ ...one, isPartial: program !== 'local' }));
  });
  return isGlobal ? assigned : assigned.map((each) => ({ ...each, extent: 'function' }));
}

function readText(argument: CommandArgument): string {
  return argument.type === 'Word' ? argument.value : argument.text;
}

/** Reads the options of a builtin, which end at its first operand. `withValue` has the letters that take a value. */
function splitOptions(args: readonly CommandArgument[], withValue = '') {
  const options = new Map<string, string>();
  const operands = [...args];
  while (operands[0] !== undefined && /^[-+]./.test(readText(operands[0]))) {
    const letters = [...readText(operands[0]).slice(1)];
    operands.shift();
    if (letters[0] === '-') break;
    for (const [index, letter] of letters.entries()) {
      options.set(letter, '');
      if (!withValue.includes(letter)) continue;
      const attached = letters.slice(index + 1).join('');
      options.set(letter, attached || operands.splice(0, 1).map(readText).join(''));
      break;
    }
  }
  return { options, operands };
}
