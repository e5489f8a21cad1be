// The next size to try for a pod that has run out of memory or room. Pure functions.

const mebibytesByUnit: Readonly<Record<string, number>> = { M: 1, G: 1024, T: 1024 * 1024 };

/** Doubling a limit that was cut very far would still leave too little, so no lower one is suggested. */
export const leastMemoryMi = 512;

/** Twice a quantity such as `2Gi`, but no less than `leastMi`. Undefined if it has another form. */
export function doubleSize(quantity: string | null, leastMi = 0): string | undefined {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)([MGT])i?$/.exec(quantity ?? '') ?? [];
  const factor = mebibytesByUnit[unit];
  if (factor === undefined) return undefined;
  const mebibytes = Math.max(Math.ceil(Number(number) * factor * 2), leastMi);
  return mebibytes % 1024 === 0 ? `${mebibytes / 1024}Gi` : `${mebibytes}Mi`;
}
