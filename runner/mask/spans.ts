// The places of secrets in a text, and what stands there in their stead.

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Stands in the place of a secret that has no name. */
export const secretMarker = '[masked]';

/** The name of a secret that was recognized by its form. No variable can have it. */
export const byForm = '*';

/** Returns what stands in the place of a secret. Its name is empty if a page has marked it without giving it one. */
export function labelSecret(name: string): string {
  if (name === byForm) return secretMarker;
  return /^\w+$/.test(name) ? `[secret ${name}]` : '[secret]';
}

/** Returns whether a secret has been taken out of the text. No command may get such a text as a value. */
export function hasMask(text: string): boolean {
  return /\[(?:secret(?: \w+)?|masked)\]|\u2022{3}/.test(text);
}

/** Returns the pattern with the flags that `locateGroups` needs. */
export function compileForm(form: string | RegExp): RegExp {
  return new RegExp(form, typeof form === 'string' ? 'dg' : `${form.flags}dg`);
}

/** Returns the place of the first group of each match. The pattern needs the flags `d` and `g`. */
export function locateGroups(pattern: RegExp, text: string): readonly Span[] {
  // Most texts have no match, and `matchAll` would copy the pattern for each of them.
  if (text.search(pattern) < 0) return [];
  return Array.from(text.matchAll(pattern), ({ indices }) => {
    const [from, to] = indices?.slice(1).find(Boolean) ?? [0, 0];
    return { from, to };
  });
}

/** Sorts the places, and joins those that overlap or touch. */
export function mergeSpans<Each extends Span>(spans: readonly Each[]): readonly Each[] {
  const merged: Each[] = [];
  for (const next of spans.toSorted((a, b) => a.from - b.from || b.to - a.to)) {
    const last = merged.at(-1);
    if (last === undefined || next.from > last.to) merged.push(next);
    else if (next.to > last.to) merged[merged.length - 1] = { ...last, to: next.to };
  }
  return merged;
}

/** `spans` must be merged. */
export function replaceSpans<Each extends Span>(
  text: string,
  spans: readonly Each[],
  replace: (span: Each) => string,
): string {
  let replaced = '';
  let at = 0;
  for (const span of spans) {
    replaced += text.slice(at, span.from) + replace(span);
    at = span.to;
  }
  return replaced + text.slice(at);
}
