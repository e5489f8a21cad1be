// Applies replacements, which are given by their offsets, to a text.

export interface Range {
  readonly pos: number;
  readonly end: number;
}

export interface Edit extends Range {
  readonly text: string;
}

/** Returns the `part` of the text with the edits. Those at one place are applied in their order. */
export function editText(
  text: string,
  edits: readonly Edit[],
  part: Range = { pos: 0, end: text.length },
): string {
  let result = '';
  let done = part.pos;
  for (const edit of edits.toSorted((one, other) => one.pos - other.pos)) {
    result += text.slice(done, edit.pos) + edit.text;
    done = Math.max(done, edit.end);
  }
  return result + text.slice(done, part.end);
}
