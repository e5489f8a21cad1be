// Reads the value of a list. A page's first script needs this, and nothing else of decisions and loops.

/** Elements are separated by white space or commas. */
export function elementsOf(list: string): readonly string[] {
  return list.split(/[\s,]+/).filter((element) => element !== '');
}
