// Expands words to text with marks. What is not known stays as it is written.
import type {
  ArithmeticExpression,
  Assignment,
  ParameterExpansionPart,
  ParsedScript,
  TestExpression,
  Word,
  WordPart,
} from 'unbash';
import { editMark, isMarked, keepMarks } from './marks.ts';
import type { Shell } from './shell.ts';

export interface Expansion {
  readonly shell: Shell;
  /** Returns what the script prints. */
  readonly substitute: (script: ParsedScript) => string;
}

export function expandWord(word: Word | undefined, context: Expansion): string {
  if (word?.parts === undefined) return context.shell.marks.settle(word?.value ?? '', 'bare');
  return expandParts(word.parts, 'bare', context);
}

/** The arguments that the word becomes. */
export function expandFields(word: Word, context: Expansion): readonly string[] {
  const [, all, array] = /^"\$(?:\{?(@)(?::\d+)?\}?|\{(\w+)\[@\]\})"$/.exec(word.text) ?? [];
  const elements = context.shell.get(all ?? array ?? '');
  if (array) context.shell.arrays.add(array);
  if (elements !== undefined) return elements;
  const text = expandWord(word, context);
  return /^\$[\w{}@*[\]]+$/.test(word.text) ? (text.match(/\S+/g) ?? []) : [text];
}

export function expandParts(
  parts: readonly WordPart[],
  quotes: 'bare' | 'double',
  context: Expansion,
): string {
  return parts.map((part) => expandPart(part, quotes, context)).join('');
}

function expandPart(part: WordPart, quotes: 'bare' | 'double', context: Expansion): string {
  const { shell, substitute } = context;
  switch (part.type) {
    case 'Literal':
      return shell.marks.settle(part.value, quotes);
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return shell.marks.settle(part.value, 'single');
    case 'DoubleQuoted':
    case 'LocaleString':
      return expandParts(part.parts, 'double', context);
    case 'SimpleExpansion':
      return shell.get(part.text.slice(1))?.join(' ') ?? part.text;
    case 'ParameterExpansion':
      return expandParameter(part, context);
    case 'CommandExpansion':
      return (part.script && substitute(part.script).trimEnd()) || '_';
    case 'ProcessSubstitution': {
      const path = `/dev/fd/${part.pos}`;
      shell.files.set(path, part.script ? substitute(part.script) : '');
      return path;
    }
    case 'ArithmeticExpansion':
      calculate(part.expression, context);
      return '0';
    default:
      return part.parts ? expandParts(part.parts, quotes, context) : part.text;
  }
}

function expandParameter(
  { parameter, prefix, index, operation }: ParameterExpansionPart,
  context: Expansion,
): string {
  const { shell } = context;
  const whole = shell.get(parameter)?.join(' ') ?? `\${${parameter}}`;
  const value = /Remove|Slice|Replace/.test(operation?.type ?? '') ? shell.marks.cut(whole) : whole;
  if (index) shell.calculate(expandWord(index, context));
  if (index) shell.arrays.add(parameter);
  if (prefix === '!' && !index) shell.calculate(value);
  if (prefix === '!' && !index) return shell.get(value)?.join(' ') ?? '_';
  if (prefix) return '0';
  switch (operation?.type) {
    case 'Default': {
      const other = expandWord(operation.operand, context);
      if (operation.operator.endsWith('+')) return other;
      if (operation.operator.endsWith('?')) return value;
      const either = shell.get(parameter)?.join('') ? value + keepMarks(other) : other;
      if (operation.operator.endsWith('=') && isMarked(other)) shell.set(parameter, either);
      return either;
    }
    case 'Transform':
      if (operation.operand.text === 'P') shell.calculate(value);
      return operation.operand.text === 'Q' ? shell.marks.quote(value) : value;
    case 'Slice':
      for (const word of [operation.offset, operation.length])
        shell.calculate(expandWord(word, context));
      return value;
    case 'Replace': {
      const { operator, pattern, replacement } = operation;
      const added = keepMarks(expandWord(replacement, context));
      // `${A//[^a-z]/}` keeps only what the page allows.
      if (operator === '//' && /^\[[!^]/.test(pattern.text)) return `_${added}`;
      if (operator !== '//') return value + added;
      return shell.marks.copy(value, (mark) => editMark(mark, { removed: pattern.value })) + added;
    }
    default:
      return value;
  }
}

export function calculate(node: ArithmeticExpression | undefined, context: Expansion): void {
  const { shell, substitute } = context;
  if (node?.type === 'ArithmeticWord')
    shell.calculate(node.parts ? expandParts(node.parts, 'bare', context) : node.value);
  else if (node?.type === 'ArithmeticCommandExpansion')
    shell.calculate(node.script ? substitute(node.script) : '');
  else for (const operand of listOperands(node)) calculate(operand, context);
}

function listOperands(node: ArithmeticExpression | undefined): readonly ArithmeticExpression[] {
  switch (node?.type) {
    case 'ArithmeticBinary':
      return [node.left, node.right];
    case 'ArithmeticUnary':
      return [node.operand];
    case 'ArithmeticTernary':
      return [node.test, node.consequent, node.alternate];
    case 'ArithmeticGroup':
      return [node.expression];
    default:
      return [];
  }
}

export function assign({ name, value, append, index }: Assignment, context: Expansion): void {
  const { shell } = context;
  if (index) shell.calculate(expandWord(index, context));
  const before = append || index ? (shell.get(name) ?? []) : [];
  if (value.type === 'ArrayValue')
    shell.set(name, ...before, ...value.elements.flatMap((word) => expandFields(word, context)));
  else shell.set(name, before.join(' ') + expandWord(value, context));
}

export function walkTest(test: TestExpression, context: Expansion): void {
  if (test.type === 'TestLogical') for (const each of test.operands) walkTest(each, context);
  else if (test.type === 'TestNot') walkTest(test.operand, context);
  else if (test.type === 'TestGroup') walkTest(test.expression, context);
  else {
    const words = test.type === 'TestUnary' ? [test.operand] : [test.left, test.right];
    const texts = words.map((word) => expandWord(word, context));
    if (/^-(?:eq|ne|[lg][te])$/.test(test.operator)) context.shell.calculate(texts.join(' '));
    else if (test.operator === '-v')
      context.shell.marks.check(texts.join(' '), 'arithmetic', 'bash');
    else if (test.operator === '=~' && /\(\.[*+]|\(\[\^/.test(words[1]?.text ?? ''))
      context.shell.set('BASH_REMATCH', texts[0] ?? '');
  }
}
