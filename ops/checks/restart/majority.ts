// What it would cost to stop a serving node. Pure functions.

/** The catalog or a space. */
export type Group = {
  readonly name: string;
  readonly holders: readonly string[];
  readonly unreachable: readonly string[];
  readonly lagging: readonly string[];
};

export function isMajority(count: number, total: number): boolean {
  return 2 * count > total;
}

/**
 * One sentence for each group that needs the node. `unreliable`: nodes that may stop at any moment, with the reason. A
 * group that has no majority even with the node, or does not reach it, has nothing to lose.
 */
export function listLosses(
  node: string,
  groups: readonly Group[],
  unreliable: ReadonlyMap<string, string>,
): readonly string[] {
  return groups.flatMap(({ name, holders, unreachable, lagging }) => {
    const reached = holders.filter((id) => !unreachable.includes(id));
    if (!reached.includes(node) || !isMajority(reached.length, holders.length)) return [];
    const others = holders.filter((id) => id !== node);
    const absences = others.flatMap((id) => {
      if (unreachable.includes(id)) return [`${id} is down or cut off`];
      if (unreliable.has(id)) return [`${id} is ${unreliable.get(id)}`];
      return lagging.includes(id) ? [`${id} is catching up`] : [];
    });
    if (isMajority(others.length - absences.length, holders.length)) return [];
    return [`${name}: ${absences.join(', ') || `it is only on ${holders.join(' and ')}`}`];
  });
}
