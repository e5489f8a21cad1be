// Numbers that a person reads as one although they have separators: `1,500`, `0,5`, `1:30`, `2h 5m`.

const separator = String.raw`[,.'\u2019\u00a0\u2009\u202f]`;
const forms = [
  String.raw`\d{1,3}(?:${separator}\d{2,3}){0,12}${separator}\d{3}(?:[.,]\d{1,20})?`,
  // Unlike these, `8080,9090` is a list.
  String.raw`\d{1,20},\d{1,3}|\d{1,2},\d{1,20}`,
  String.raw`\d{1,3}(?::[0-5]\d){1,2}(?:\.\d{1,9})?`,
  String.raw`(?:\d{1,5}d )?\d{1,5}h \d\d?m(?:in)?(?: \d\d?s)?\b|\d{1,5}d \d\d?h\b|\d{1,5}m(?:in)? \d\d?s\b`,
  String.raw`\d{0,20}\.\d{1,20}|\d{1,20}`,
];
/** Not the end of a name or an address, and not one of several fields. */
const written = new RegExp(
  String.raw`(?<![\w.]|\w[,-])\u2212?(?:${forms.join('|')})(?![.,]?\d)`,
  'g',
);

/** For each position in the line, 1 if it is between two characters of one number. */
export function markNumbers(line: string): Uint8Array {
  const marks = new Uint8Array(line.length + 1);
  for (const { index, 0: text } of line.matchAll(written))
    marks.fill(1, index + 1, index + text.length);
  return marks;
}

/** The line with `by` in place of the separators of its numbers. A decimal point stays. */
export function replaceSeparators(line: string, by: string): string {
  return line.replaceAll(written, (text) => text.replace('\u2212', '-').replaceAll(/[^\w.-]/g, by));
}
