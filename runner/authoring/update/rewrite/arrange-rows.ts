// Puts the output into the order of an unordered sample, so that an update changes only the rows that differ.
import type { TextLine } from '../../../model/expectation.ts';
import { alike } from './align.ts';
import { splitTokens } from './tokens.ts';
import type { UpdateTools } from './tools.ts';
import { likenessTo, type TextContext } from './update-text.ts';

type Context = TextContext & { readonly tools: Pick<UpdateTools, 'pairRows'> };

/** A new row follows the one that is above it in the output. The rows for which a `...` stands are left out. */
export function arrangeRows(
  expected: readonly TextLine[],
  observed: readonly string[],
  context: Context,
): readonly string[] {
  const { partners, surplus } = context.tools.pairRows(expected, observed, context.variables);
  const unpaired = new Set(observed.keys()).difference(new Set(partners.values()));
  const order = expected.flatMap((line) => {
    const index = partners.get(line) ?? findChangedRow(line, unpaired, observed, context);
    if (index === undefined) return [];
    unpaired.delete(index);
    return index;
  });
  for (const index of surplus) {
    if (unpaired.has(index)) order.splice(order.indexOf(index - 1) + 1, 0, index);
  }
  return order.map((index) => observed[index] ?? '');
}

/** Returns the index of the candidate that is most like the line, if any is like it. */
function findChangedRow(
  line: TextLine,
  candidates: ReadonlySet<number>,
  observed: readonly string[],
  context: Context,
): number | undefined {
  if (line.kind !== 'pieces') return undefined;
  let best: { readonly index: number; readonly likeness: number } | undefined;
  for (const index of candidates) {
    const text = observed[index] ?? '';
    const likeness = likenessTo(line, text, { ...context, tokensOf: splitTokens }) ?? 0;
    if (likeness >= alike && likeness > (best?.likeness ?? 0)) best = { index, likeness };
  }
  return best?.index;
}
