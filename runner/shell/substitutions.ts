// Finds the substitutions in a shell command, such as `$(…)` and `<(…)`.
import type {
  Assignment,
  Command,
  CommandNode,
  Redirection,
  Statement,
  TestExpression,
  Word,
  WordPart,
} from 'unbash';
import type { Range } from './edit-text.ts';

export interface Substitution extends Range {
  /**
   * `status`: its exit code is that of the command, as in `A=$(…)`. `word`: it could as well run before the command.
   * `in-place`: it could not, as `<(…)` and `${A:-$(…)}`.
   */
  readonly kind: 'status' | 'word' | 'in-place';
  readonly statements: readonly Statement[];
}

/** Returns those in the command's own words and redirections, but not those in its bodies. */
export function findSubstitutions(node: CommandNode, code: string): readonly Substitution[] {
  const inWords = (words: readonly (Pick<Word, 'parts'> | undefined)[]) =>
    words.flatMap((word) => inParts(word?.parts ?? [], code));
  switch (node.type) {
    case 'Command':
      return ofCommand(node, inWords([node.name, ...node.prefix, ...node.suffix].flatMap(wordsOf)));
    case 'Redirected':
      return [
        ...inWords(node.redirects.flatMap(wordsOf)),
        ...findSubstitutions(node.command, code),
      ];
    case 'For':
      return inWords(node.wordlist ?? []);
    case 'Case':
      return inWords([node.word]);
    case 'TestCommand':
      return inWords(operandsOf(node.expression));
    case 'ArithmeticCommand':
      return inArithmetic(node, code);
    default:
      return [];
  }
}

function ofCommand({ name, prefix }: Command, found: readonly Substitution[]): Substitution[] {
  const [first] = found;
  if (name === undefined && found.length === 1 && first?.kind === 'word')
    return [{ ...first, kind: 'status' }];
  // In `A=1 B=$(…)`, the substitution sees the first assignment.
  const second = prefix.filter(({ type }) => type === 'Assignment')[1];
  const seesAssignment = ({ pos }: Range) =>
    second !== undefined && pos > second.pos && pos < (name?.pos ?? Number.POSITIVE_INFINITY);
  return found.map((each) => (seesAssignment(each) ? { ...each, kind: 'in-place' } : each));
}

function wordsOf(
  part: Word | Assignment | Redirection | undefined,
): readonly (Pick<Word, 'parts'> | undefined)[] {
  if (part === undefined || part.type === 'Word') return [part];
  if (part.type === 'HereDoc') return [{ parts: part.body.parts ?? [] }];
  if (part.type !== 'Assignment') return [part.target];
  return part.value.type === 'ArrayValue' ? part.value.elements : [part.value];
}

/** In `[[ A || B ]]`, only `A` is sure to be expanded. */
function operandsOf(test: TestExpression): readonly Word[] {
  switch (test.type) {
    case 'TestUnary':
      return [test.operand];
    case 'TestBinary':
      return [test.left, test.right];
    case 'TestLogical':
      return test.operands.slice(0, test.operator === '||' ? 1 : undefined).flatMap(operandsOf);
    default:
      return operandsOf(test.type === 'TestNot' ? test.operand : test.expression);
  }
}

function inParts(parts: readonly WordPart[], code: string): readonly Substitution[] {
  return parts.flatMap((part): readonly Substitution[] => {
    const { pos, end } = part;
    switch (part.type) {
      case 'DoubleQuoted':
        return inParts(part.parts, code);
      case 'ArithmeticExpansion':
        return inArithmetic(part, code);
      case 'ParameterExpansion':
        return code.slice(pos, end).includes('$(') ? [unread(part)] : [];
      case 'ProcessSubstitution':
        return [{ pos, end, kind: 'in-place', statements: part.script?.commands ?? [] }];
      case 'CommandExpansion':
        // Backslashes between backticks mean something else outside of the quotes around them.
        return part.script === undefined || /^`.*\\/s.test(part.text)
          ? [unread(part)]
          : [{ pos, end, kind: 'word', statements: part.script.commands }];
      default:
        return [];
    }
  });
}

function inArithmetic({ pos, end }: Range, code: string): readonly Substitution[] {
  return /\$\((?!\()|`/.test(code.slice(pos, end)) ? [unread({ pos, end })] : [];
}

function unread({ pos, end }: Range): Substitution {
  return { pos, end, kind: 'in-place', statements: [] };
}
