import { quoteValue } from './printable.ts';

/** A variable with two different values is a failure. */
export function collectCaptures(pairs: readonly (readonly [string, string])[]): {
  readonly values: Readonly<Record<string, string>>;
  readonly conflicts: readonly string[];
} {
  const values: Record<string, string> = {};
  const conflicts: string[] = [];
  for (const [name, value] of pairs) {
    const earlier = Object.hasOwn(values, name) ? values[name] : undefined;
    if (earlier !== undefined && earlier !== value) {
      conflicts.push(
        `Unexpected second value ${quoteValue(value)} for \`${name}\`, expected ${quoteValue(earlier)} again`,
      );
    } else values[name] = value;
  }
  return { values, conflicts };
}
