// Splits lines into tokens: words, blanks and single other characters.

export function splitTokens(text: string): readonly string[] {
  return text.match(/\s+|[\p{L}\p{N}_]+|[^\s\p{L}\p{N}_]/gu) ?? [];
}

/** Cost of a token without a counterpart. Integers, so that equal sums compare as equal. */
export function weigh(token: string): number {
  if (/^\s/.test(token)) return 10;
  return /^[\p{L}\p{N}_]/u.test(token) ? 50 : 20;
}

/**
 * Similarity of two token lists regardless of order, from 0 to 1. `marks`: number of placeholders in the left list;
 * each counts as a common word.
 */
export function likenessOf(left: readonly string[], right: readonly string[], marks = 0): number {
  const wild = marks * weigh('word');
  const counts = new Map<string, number>();
  for (const token of left) counts.set(token, (counts.get(token) ?? 0) + 1);
  let common = 0;
  for (const token of right) {
    const count = counts.get(token) ?? 0;
    if (count === 0) continue;
    counts.set(token, count - 1);
    common += weigh(token);
  }
  const total = (tokens: readonly string[]): number =>
    tokens.reduce((sum, token) => sum + weigh(token), 0);
  const sides = total(left) + total(right) + 2 * wild;
  if (sides === 0) return 1;
  return Math.min(1, (2 * (common + Math.min(wild, total(right) - common))) / sides);
}

/** Share of the first list that is contained in the second, from 0 to 1. An empty list counts as 1. */
export function shareOf(left: readonly string[], right: readonly string[]): number {
  const there = new Set(right);
  const weight = (tokens: readonly string[]): number =>
    tokens.reduce((sum, token) => sum + weigh(token), 0);
  const all = weight(left);
  return all === 0 ? 1 : weight(left.filter((token) => there.has(token))) / all;
}
