import type { SqlStatement, TextRange } from '../../sql/script.ts';
import type { Violation } from '../rule.ts';

/** A violation at a place in the text of its step. */
export type Finding = Omit<Violation, 'span'> & { readonly at: TextRange };

/** Returns the first words of a statement, such as `SET search_path`, and their place. */
export function quoteStart({ text, start }: SqlStatement): { text: string; at: TextRange } {
  const [words = ''] = /^\s*\S*?\w+(?: [\w.]+){0,2}/.exec(text) ?? [];
  return { text: words.trim(), at: { start, end: start + words.length } };
}
