// Quotes text for bash, without line breaks.

/** `text` as one bash word of the form `$'…'`. */
export function quoteForBash(text: string): string {
  const escaped = text.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\r', '\\r');
  return `$'${escaped}'`;
}
