// Findings about the routes and neighbour entries by which a host reaches the others.
import { createFinding, type Finding } from './finding.ts';
import { formatCommand } from './format.ts';
import { listGroups } from './groups.ts';
import { listOtherEnds, type Pair } from './links.ts';
import { findOwnInterface } from './view.ts';

/**
 * Says how a route leaves the service's network. A host may have several, so this is only a cause if nothing gets
 * through.
 */
export function describeDetour({ from, link: { device, route } }: Pair): string | null {
  const own = findOwnInterface(from)?.name;
  if (!device || !own || route?.alternative === null) return null;
  if (device !== own) return `it leads to ${device}, and the node's address is on ${own}`;
  const gateway = / via (\S+)/.exec(route?.text ?? '')?.[1];
  const isLocal = route?.alternative === `dev ${own}`;
  return gateway && isLocal
    ? `it leads to ${gateway}, and that node is on the local network`
    : null;
}

/** Reports one finding for each route that keeps a host from its peers. */
export function reportRoutes(unrouted: readonly Pair[]): readonly Finding[] {
  const nameRoute = ({ link: { route } }: Pair) =>
    route && (route.table === 'main' ? route.text : `table ${route.table}`);
  return listGroups(unrouted, (pair) => `${pair.from.id} ${nameRoute(pair)}`).map((pairs) => {
    const [first] = pairs;
    const name = nameRoute(first);
    return createFinding('route-missing', 'critical', first.from, {
      object: name === undefined ? undefined : { kind: 'route', name },
      evidence: [...new Set(pairs.map(describeObstacle)), describeReach(pairs)],
      command: formatCommand(
        first.from,
        'ip',
        'route',
        'show',
        'table',
        'all',
        'match',
        first.link.address,
      ),
      affects: listOtherEnds(first.from, pairs),
    });
  });
}

function describeObstacle(pair: Pair): string {
  const { to, address, noRoute } = pair.link;
  return `No route to ${to} at ${address}: ${noRoute ?? describeDetour(pair)}`;
}

/** Says whether the wrong route concerns only the peers, or hides a way that would reach them. */
function describeReach(pairs: readonly Pair[]): string | undefined {
  const route = pairs[0]?.link.route;
  if (!route?.alternative) return undefined;
  const alike = pairs.filter(({ link }) => link.route?.alternative === route.alternative);
  const addresses = [...new Set(alike.map(({ link }) => link.address))].join();
  const isMain = route.table === 'main';
  if (isMain && route.isSingle) return `Only ${addresses} takes the route ${route.text}`;
  const obstacle = isMain ? `the route ${route.text}` : `routing table ${route.table}`;
  return `The way ${route.alternative} would reach ${addresses} but for ${obstacle}`;
}

/** Returns whether a static neighbour entry has a hardware address that the other host does not have. */
export function hasStaleNeighbour({ link, to }: Pair): boolean {
  const real = findOwnInterface(to)?.hardware;
  return Boolean(real && link.neighbour && !link.neighbour.includes(real));
}

export function reportNeighbour({ from, to, link }: Pair): Finding {
  return createFinding('tcp-blocked', 'critical', from, {
    object: { kind: 'neighbour', name: link.neighbour ?? '' },
    evidence: [
      `It gets no answer from TCP ${link.port} of ${to.id}`,
      `The static entry ${link.neighbour} should have ${findOwnInterface(to)?.hardware}`,
    ],
    command: formatCommand(from, 'ip', 'neighbour', 'show', 'nud', 'permanent'),
    affects: [to.id],
  });
}
