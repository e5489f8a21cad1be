// Answers questions about one word of the syntax tree.
import type { Word, WordPart } from 'unbash';

/** Returns the variable of `NAME`, `NAME=value`, `NAME++` or `NAME[1]`. */
export function readName(text: string): string | undefined {
  return /^[A-Za-z_]\w*(?=$|[-+*/]?=|\[|\+\+|--)/.exec(text)?.[0];
}

/** Returns whether the shell expands nothing in the word. */
export function isLiteral(word: Word): boolean {
  return listParts(word).every(({ type }) => /^(?:Literal|SingleQuoted|AnsiCQuoted)$/.test(type));
}

/** Returns the variable of a word that is nothing else, such as `"$NAME"` or `${NAME}`. */
export function findOnlyVariable(word: Word): string | undefined {
  const [part, ...others] = listParts(word);
  if (part === undefined || others.length > 0) return undefined;
  if (part.type === 'SimpleExpansion') return part.text.slice(1);
  const isPlain = part.type === 'ParameterExpansion' && part.text === `\${${part.parameter}}`;
  return isPlain ? part.parameter : undefined;
}

function listParts({ parts = [] }: Word): readonly WordPart[] {
  return parts.flatMap((part): readonly WordPart[] =>
    part.type === 'DoubleQuoted' ? part.parts : [part],
  );
}
