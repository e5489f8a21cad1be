// Findings about the routes and neighbour entries by which a host reaches the others.
import { type Finding, finding, on } from './finding.ts';
import { type Broken, groupBy } from './links.ts';
import { clusterInterface } from './situation.ts';

/** A host may have several networks, so this is a cause only if nothing gets through. */
export function describeDetour({ from, link: { device, route } }: Broken): string | null {
  const own = clusterInterface(from)?.name;
  if (!device || !own || route?.alternative === null) return null;
  if (device !== own) return `it leads to ${device}, and the node's address is on ${own}`;
  const gateway = / via (\S+)/.exec(route?.text ?? '')?.[1];
  const isLocal = route?.alternative === `dev ${own}`;
  return gateway && isLocal
    ? `it leads to ${gateway}, and that node is on the local network`
    : null;
}

export function routeFindings(unrouted: readonly Broken[]): readonly Finding[] {
  const nameRoute = ({ link: { route } }: Broken) =>
    route && (route.table === 'main' ? route.text : `table ${route.table}`);
  return groupBy(unrouted, (pair) => `${pair.from.id} ${nameRoute(pair)}`).map((pairs) => {
    const [first] = pairs;
    const name = nameRoute(first);
    return finding('route-missing', 'critical', first.from, {
      object: name === undefined ? undefined : { kind: 'route', name },
      evidence: [
        ...pairs.map(
          (pair) =>
            `No route to ${pair.link.to} at ${pair.link.address}: ${pair.link.noRoute ?? describeDetour(pair)}`,
        ),
        describeReach(pairs),
      ],
      command: on(first.from, 'ip', 'route', 'show', 'table', 'all', 'match', first.link.address),
      affects: pairs.map(({ to }) => to.id),
    });
  });
}

/** Pages choose the remedy by these words. */
function describeReach(pairs: readonly Broken[]): string | undefined {
  const route = pairs[0]?.link.route;
  if (!route?.alternative) return undefined;
  const addresses = pairs
    .filter(({ link }) => link.route?.alternative === route.alternative)
    .map(({ link }) => link.address)
    .join();
  const isMain = route.table === 'main';
  if (isMain && route.isSingle) return `Only ${addresses} takes the route ${route.text}`;
  const obstacle = isMain ? `the route ${route.text}` : `routing table ${route.table}`;
  return `The way ${route.alternative} would reach ${addresses} but for ${obstacle}`;
}

/** The entry has a hardware address that the other host does not have. */
export function hasStaleNeighbour({ link, to }: Broken): boolean {
  const real = clusterInterface(to)?.hardware;
  return Boolean(real && link.neighbour && !link.neighbour.includes(real));
}

export function reportNeighbour({ from, to, link }: Broken): Finding {
  return finding('tcp-blocked', 'critical', from, {
    object: { kind: 'neighbour', name: link.neighbour ?? '' },
    evidence: [
      `It gets no answer from TCP ${link.port} of ${to.id}`,
      `The static entry ${link.neighbour} should have ${clusterInterface(to)?.hardware}`,
    ],
    command: on(from, 'ip', 'neighbour', 'show', 'nud', 'permanent'),
    affects: [to.id],
  });
}
