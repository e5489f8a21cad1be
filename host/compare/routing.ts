// The way that the service's packets take to its peers, by the rules and routes of one state of a host.
import { isIP } from 'node:net';
import { listFacts, type Snapshot } from '../model/snapshot.ts';
import { parseRoutes, readBarrier, readOption, readTable } from '../network/routes.ts';
import { type Context, containsAddress, coversNumber, listAddresses } from './context.ts';

/** A busy service has many clients, and more of them rarely show another route. */
const mostPeers = 50;

/** Facts about routes and rules begin with the option for their family, such as `-4`. */
const nameFamily = (address: string): string => `-${isIP(address)} `;

/** Returns whether a routing rule selects the service's packets to a peer. */
function selectsPeer(context: Context, rule: string, peer: string): boolean {
  if (!rule.startsWith(nameFamily(peer))) return false;
  const from = readOption(rule, 'from') ?? 'all';
  const to = readOption(rule, 'to');
  const ports = readOption(rule, '[sd]port');
  const users = readOption(rule, 'uidrange');
  const uid = /\d+/.exec(listFacts(context.before, 'account')[0] ?? '')?.[0] ?? '';
  const matches =
    !/ (?:fwmark|iif|oif|tos) /.test(rule) &&
    (from === 'all' || listAddresses(context.now).some((own) => containsAddress(from, own))) &&
    (to === undefined || containsAddress(to, peer)) &&
    (ports === undefined || coversNumber(context.ports, ports)) &&
    (users === undefined || coversNumber([uid], users));
  return rule.includes(' not ') ? !matches : matches;
}

/** Returns the facts of the rules and routes that decide where packets to the peers go. */
export function tracePeers(context: Context, snapshot: Snapshot): readonly string[] {
  const rules = listFacts(snapshot, 'rule');
  const parseFamily = (family: string) =>
    parseRoutes(
      listFacts(snapshot, 'route')
        .filter((fact) => fact.startsWith(family))
        .map((fact) => fact.slice(family.length)),
    );
  const routesByFamily = new Map(['-4 ', '-6 '].map((family) => [family, parseFamily(family)]));
  return context.peers.slice(0, mostPeers).flatMap((peer) => {
    const family = nameFamily(peer);
    for (const rule of rules.filter((one) => selectsPeer(context, one, peer))) {
      if (readBarrier(rule)) return [rule];
      const route = routesByFamily
        .get(family)
        ?.filter(({ table }) => table === readTable(rule))
        .find(({ destination }) => destination === 'default' || containsAddress(destination, peer));
      if (route !== undefined) return [rule, family + route.line];
    }
    return [];
  });
}

/** Returns the devices by which the service reached its peers when it was healthy. */
export function listPeerDevices(context: Context): readonly string[] {
  const devices = tracePeers(context, context.before).map((fact) => readOption(fact, 'dev'));
  return [...new Set(devices.filter((device) => device !== undefined))];
}
