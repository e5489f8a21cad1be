// Writes an array of bash as one string, so that it can stand wherever the value of a variable does.

export interface ShellArray {
  readonly isAssociative: boolean;
  readonly keys: readonly string[];
  readonly items: readonly string[];
}

/** An array is JSON that begins like one of these, which tells it from a string that holds JSON. */
const listStart = '[\t ';
const tableStart = '{\t ';

/** Returns the value of a variable with these items. Bash treats a string like an array with one item. */
export function encodeArray(array: ShellArray): string {
  const { isAssociative, keys, items } = array;
  if (isAssociative || keys.some((key, index) => key !== `${index}`))
    return `${tableStart}${JSON.stringify(array).slice(1)}`;
  const [first = ''] = items;
  const isString = items.length === 1 && decodeArray(first) === undefined;
  return isString ? first : `${listStart}${JSON.stringify(items).slice(1)}`;
}

/** Returns undefined for a string. */
export function decodeArray(value: string): ShellArray | undefined {
  try {
    if (value.startsWith(listStart)) {
      const items: string[] = JSON.parse(value).map(String);
      return { isAssociative: false, keys: Object.keys(items), items };
    }
    if (!value.startsWith(tableStart)) return undefined;
    const { isAssociative, keys, items } = JSON.parse(value);
    return {
      isAssociative: isAssociative === true,
      // Bash would take any other index for an expression, and run the commands in it.
      keys: keys.map((key: unknown) => `${isAssociative === true ? key : BigInt(`${key}`)}`),
      items: items.map(String),
    };
  } catch {
    return undefined;
  }
}
