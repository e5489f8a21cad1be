/** `a, b and c` */
export function inList(items: readonly string[]): string {
  return new Intl.ListFormat('en-GB').format(items);
}
