/** Returns what a row's answer means, as a sentence in which only backticks are markup. A table need not have that column. */
export function describeMeaning(cell: string | undefined): string {
  const text = (cell ?? '')
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replaceAll(/(?<![\w`])\*+([^*`]+)\*+/g, '$1')
    .trim();
  return text === '' || /[.!?]$/.test(text) ? text : `${text}.`;
}
