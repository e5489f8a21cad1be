// The tags of ERB in which a page of Middleman prints a value of its own front matter.
import type { Line } from '../lines.ts';

/** Matches `<%= current_page.data.title %>`. */
const ownValue = /<%= *current_page\.data\.(\w+) *-?%>/g;

export function fillInOwnValues(
  body: readonly Line[],
  data: Readonly<Record<string, unknown>>,
): readonly Line[] {
  const fillIn = (tag: string, key: string): string => {
    const value = data[key];
    return typeof value === 'string' && !value.includes('\n') ? value : tag;
  };
  return body.map((line) => ({ ...line, text: line.text.replaceAll(ownValue, fillIn) }));
}
