// Tells whether the hosts of a service reach each other, from its own connections and from the rules of their filters.
// A probe would be simpler, but a service can tell it from a client: MariaDB blocks a host that sends a few. The functions are pure.
import { listAddresses } from '../compare/context.ts';
import type { Link } from '../findings/facts.ts';
import type { HostView } from '../findings/view.ts';
import { mentions } from '../model/change.ts';
import type { Host } from '../model/host.ts';
import { listFacts } from '../model/snapshot.ts';
import { listAliases, listValidStates, readSettings } from './plan-network.ts';

/** A connection that works loses a packet now and then, but not the same one this often. */
const stuckRetries = 3;

export function judgeLinks<View extends HostView>(
  views: readonly View[],
  hosts: readonly Host[],
): readonly View[] {
  const findHost = (id: string) => hosts.find(({ host }) => host === id);
  return views.map((view) => {
    const from = findHost(view.id);
    if (view.network === null || from === undefined) return view;
    const links = view.network.links.map((link): Link => {
      const other = views.find(({ id }) => id === link.to);
      const to = findHost(link.to);
      if (other === undefined || to === undefined || to === from) return link;
      const isRuledOut = isStopped(view, other, link) && isMeantToCall(from, to);
      return { ...link, tcp: isRuledOut ? 'blocked' : readConnections(from, link) };
    });
    return { ...view, network: { ...view.network, links } };
  });
}

function readConnections({ activity }: Host, link: Link): Link['tcp'] {
  const own = activity.connections.filter(
    ({ direction, address, port }) =>
      direction === 'out' && address === link.address && port === link.port,
  );
  if (own.some(({ state, retries }) => state === 'ESTAB' && retries < stuckRetries))
    return 'answered';
  // A busy client is often seen in the middle of a handshake, but then it has also ended some connections.
  const isBusy = own.some(({ state }) => state === 'TIME-WAIT');
  const isStuck = own.some(
    ({ state, retries }) => state === 'ESTAB' || (state === 'SYN-SENT' && (retries > 0 || !isBusy)),
  );
  return isStuck ? 'blocked' : null;
}

/** Returns whether a rule at either end is certain to stop the requests to this port, or their replies. */
function isStopped(from: HostView, to: HostView, { port }: Link): boolean {
  const stopsAt = (host: HostView, other: HostView, requests: 'in' | 'out') =>
    (host.network?.blocks ?? []).some(
      ({ peer, isCertain, kind, packet }) =>
        peer === other.id &&
        isCertain &&
        (kind === 'reply' ? packet.sport : packet.dport) === port &&
        (packet.direction === requests) === (kind !== 'reply'),
    );
  return stopsAt(to, from, 'in') || stopsAt(from, to, 'out');
}

/** Two web servers need not reach each other, and a good firewall does not let them. */
function isMeantToCall(from: Host, to: Host): boolean {
  const addresses = listAddresses(to.now);
  const known = listValidStates(from).flatMap((state) => listFacts(state, 'peer'));
  const tried = from.activity.connections.map(({ address }) => address);
  const settings = readSettings(from);
  return (
    addresses.some((address) => known.includes(address) || tried.includes(address)) ||
    [...addresses, ...listAliases(to)].some((name) => mentions(settings, name))
  );
}
