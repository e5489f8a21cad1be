import { readValues } from '../../../host/index.ts';

/** The seed list of a configuration: `seed_nodes`, or the older `addrs` in its own table. */
export function findSeeds(
  text: string,
): { readonly key: string; readonly seeds: readonly string[] } | null {
  for (const [key, value] of readValues(text))
    if (/(^|\.)seed_nodes(\.addrs)?$/.test(key) && Array.isArray(value))
      return { key, seeds: value.map(String) };
  return null;
}
