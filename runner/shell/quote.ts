// Quotes text for bash, without line breaks.

/** `text` as one bash word of the form `$'…'`. A lone surrogate is a byte that `decodeBytes` has kept. */
export function quoteForBash(text: string): string {
  const escaped = text.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\r', '\\r');
  const withBytes = escaped.replace(
    /[\udc80-\udcff]/gu,
    (byte) => `\\x${byte.charCodeAt(0).toString(16).slice(2)}`,
  );
  return `$'${withBytes}'`;
}
