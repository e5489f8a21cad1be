// Groups of things that have something in common, and the hosts that stand out from theirs.
import { groupBy } from '../model/change.ts';

export function listGroups<Item>(
  items: readonly Item[],
  readKey: (item: Item) => string,
): readonly (readonly [Item, ...Item[]])[] {
  return [...groupBy(items, readKey).values()];
}

export type Odd<Host, Value> = {
  readonly node: Host;
  readonly value: Value;
  /** The most frequent other value, and who has it. */
  readonly usual: Value;
  readonly others: readonly string[];
};

/** Returns the hosts whose value is not the most frequent one; on a tie, all. Hosts without a value take no part. */
export function findOddOnes<Host extends { readonly id: string }, Value extends string | number>(
  hosts: readonly Host[],
  read: (host: Host) => Value | null | undefined,
): readonly Odd<Host, Value>[] {
  const readings = hosts.flatMap((node) => {
    const value = read(node) ?? null;
    return value === null ? [] : [{ node, value }];
  });
  const groups = listGroups(readings, ({ value }) => String(value)).toSorted(
    (a, b) => b.length - a.length,
  );
  return groups.flatMap((group) => {
    const rival = groups.find((other) => other !== group);
    if (rival === undefined || rival.length < group.length) return [];
    const others = rival.map(({ node }) => node.id);
    return group.map((reading) => ({ ...reading, usual: rival[0].value, others }));
  });
}
