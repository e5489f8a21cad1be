// Edits configuration files as text when a node is added, so that comments and order are kept. Pure functions.

import {
  addElement,
  readSource,
  readValues,
  removeElement,
  setKey,
} from '../../../../host/index.ts';
import { findSeeds } from '../../../client/edit/seeds.ts';

/** Adds and removes single seeds, so that the list keeps its form. */
export function withSeeds(text: string, seeds: readonly string[]): string {
  const list = findSeeds(text);
  if (list === null) return text;
  const added = seeds.reduce((all, seed) => addElement(all, list.key, seed), text);
  return list.seeds
    .filter((seed) => !seeds.includes(seed))
    .reduce((all, seed) => removeElement(all, list.key, seed), added);
}

/** Appends the new node to the seeds, with the port of the first seed. Each entry is `host:port`. */
export function withNode(seeds: readonly string[], node: string, port: number): readonly string[] {
  const common = /:(\d+)$/.exec(seeds[0] ?? '')?.[1] ?? String(port);
  const seed = `${node}:${common}`;
  return seeds.includes(seed) ? seeds : [...seeds, seed];
}

/**
 * Turns the configuration of `from` into that of `to`: replaces the name everywhere but in the seed list, and
 * advertises the new node by its name.
 */
export function renamed(
  text: string,
  {
    from,
    to,
    seeds,
  }: { readonly from: string; readonly to: string; readonly seeds: readonly string[] },
): string {
  // `node-1` must not match inside `node-10` or `old-node-1`. Dots are the only regex metacharacters in a node id.
  const name = new RegExp(`(?<![\\w-])${from.replaceAll('.', '\\.')}(?![\\w-])`, 'g');
  const list = findSeeds(text);
  // The seed list is set aside meanwhile, because its comments are about other nodes.
  let own = (list === null ? text : setKey(text, list.key, '[]')).replace(
    /^[ \t]*#.*/gm,
    (comment) => comment.replace(name, to),
  );
  for (const [key, value] of readValues(text)) {
    const source = readSource(text, key) ?? '';
    if (key === list?.key) own = setKey(own, key, source);
    else if (/(^|\.)advertise_addr$/.test(key))
      own = setKey(own, key, JSON.stringify(`${to}${/:\d+$/.exec(String(value))?.[0] ?? ''}`));
    else if (typeof value === 'string' || Array.isArray(value))
      own = setKey(own, key, source.replace(name, to));
  }
  return withSeeds(own, seeds);
}
