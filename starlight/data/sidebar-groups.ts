// Groups runbooks as the site's sidebar does. A pure function.
import type { StarlightRouteData } from '@astrojs/starlight/route-data';

type Entries = StarlightRouteData['sidebar'];

/** Returns the items by the label of their innermost group, in the sidebar's order. `nameRest` labels the others. */
export function groupBySidebar<Item extends { readonly url: string }>(
  items: readonly Item[],
  sidebar: Entries,
  nameRest: (item: Item) => string,
): ReadonlyMap<string, readonly Item[]> {
  const links = listLinks(sidebar, undefined);
  const placed = items.map((item) => {
    const index = links.findIndex(({ href }) => href === item.url);
    const label = links[index]?.label ?? nameRest(item);
    return { item, label, index: index < 0 ? links.length : index };
  });
  const groups = Map.groupBy(
    placed.toSorted((a, b) => a.index - b.index),
    ({ label }) => label,
  );
  return new Map([...groups].map(([label, own]) => [label, own.map(({ item }) => item)]));
}

function listLinks(
  entries: Entries,
  label: string | undefined,
): readonly { readonly href: string; readonly label: string | undefined }[] {
  return entries.flatMap((entry) =>
    entry.type === 'group' ? listLinks(entry.entries, entry.label) : { href: entry.href, label },
  );
}
