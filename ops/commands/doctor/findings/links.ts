// Links between two nodes, and the end at which a broken one is to be mended.
import type { Facts, Link, NodeFacts } from '../facts.ts';

export type Broken = { readonly from: NodeFacts; readonly to: NodeFacts; readonly link: Link };

export function brokenLinks(
  { nodes }: Facts,
  isBroken: (pair: Broken) => boolean,
): readonly Broken[] {
  return nodes
    .flatMap((from) =>
      (from.host?.network?.links ?? []).flatMap((link) => {
        const to = nodes.find(({ id }) => id === link.to);
        return to === undefined || to === from ? [] : [{ from, to, link }];
      }),
    )
    .filter(isBroken);
}

/**
 * Assigns every link to one of its ends, with as few nodes as can be: suspects first, then the node with the most broken
 * links, then the receiver.
 */
export function blame(
  links: readonly Broken[],
  isSuspect: (node: NodeFacts) => boolean,
): ReadonlyMap<NodeFacts, readonly Broken[]> {
  const blamed = new Map<NodeFacts, readonly Broken[]>();
  let open = links;
  for (;;) {
    const [worst] = [...new Set(open.flatMap(({ from, to }) => [to, from]))]
      .map((node) => ({
        node,
        suspect: Number(isSuspect(node)),
        own: open.filter(({ from, to }) => from === node || to === node),
        received: open.filter(({ to }) => to === node).length,
      }))
      .sort(
        (a, b) => b.suspect - a.suspect || b.own.length - a.own.length || b.received - a.received,
      );
    if (worst === undefined) return blamed;
    blamed.set(worst.node, worst.own);
    open = open.filter((link) => !worst.own.includes(link));
  }
}

export function groupBy<Item>(
  items: readonly Item[],
  readKey: (item: Item) => string,
): readonly (readonly [Item, ...Item[]])[] {
  const groups = new Map<string, readonly [Item, ...Item[]]>();
  for (const item of items) {
    const group = groups.get(readKey(item));
    groups.set(readKey(item), group ? [...group, item] : [item]);
  }
  return [...groups.values()];
}
