// Findings about the shaping and the MTU of the interface that a service uses. Without a symptom, they are notices.
import { readWay } from '../network/routes.ts';
import { slowMs } from '../network/shaping.ts';
import { createFinding, type Finding } from './finding.ts';
import { formatCommand, formatList } from './format.ts';
import { findOddOnes, listGroups } from './groups.ts';
import { assignBlame, listOtherEnds, listPairs, type Pair } from './links.ts';
import { findOwnInterface, type HostView } from './view.ts';

const ethernetMtu = 1_500;

export function isThrottled({ link }: Pair): boolean {
  return link.limiter?.isHolding ?? false;
}

/**
 * Reports each queueing discipline that limits the traffic to other hosts. `cut` has the throttled links that let
 * nothing through in time, and `lagging` has the hosts that fall behind.
 */
export function checkShaping(
  hosts: readonly HostView[],
  cut: readonly Pair[],
  lagging: readonly string[],
): readonly Finding[] {
  const isCut = (pair: Pair) => cut.some(({ link }) => link === pair.link);
  const isSlow = ({ link }: Pair) =>
    (link.connectMs ?? 0) >= slowMs || link.tcp === 'connected' || lagging.includes(link.to);
  const limited = listPairs(hosts).filter(({ link }) => link.limiter !== undefined);
  return listGroups(limited, ({ from, link }) => `${from.id} ${link.limiter?.place}`).flatMap(
    (pairs) => {
      const [{ from, link }] = pairs;
      if (link.limiter === undefined) return [];
      const { kind, place, options, isShared } = link.limiter;
      const hurt = pairs.filter((pair) => isCut(pair) || (isThrottled(pair) && isSlow(pair)));
      const affects = listOtherEnds(from, hurt);
      const severity = hurt.some(isCut) ? 'critical' : 'warning';
      return createFinding('traffic-shaped', hurt.length > 0 ? severity : 'notice', from, {
        object: { kind, name: `${place} ${options}` },
        evidence: [
          hurt.length > 0
            ? `It holds back the packets to ${formatList(affects)}, which are late or lost`
            : `Packets to ${formatList(pairs.map(({ to }) => to.id))} pass through the ${kind} ${options}`,
          isShared ? 'It is part of a larger setup' : undefined,
        ],
        command: formatCommand(from, 'sudo', 'tc', '-s', kind, 'show', ...place.split(' ', 2)),
        affects,
      });
    },
  );
}

const readMtu = (host: HostView) => findOwnInterface(host)?.mtu;

/**
 * Returns an MTU to try on a link that loses large packets. TCP keeps to the smaller MTU of its two ends, so only
 * one below both can help.
 */
export function findSmallerMtu(
  { from, to, link }: Pair,
  hosts: readonly HostView[],
): number | undefined {
  if (link.tcp !== 'small-only') return undefined;
  const used = Math.min(readMtu(from) ?? 0, readMtu(to) ?? 0);
  return [ethernetMtu, ...hosts.flatMap((host) => readMtu(host) ?? [])].find((mtu) => mtu < used);
}

/**
 * Reports hosts that lose large packets, or else those whose MTU merely differs. `oversized` has the links for which
 * there is a smaller MTU to try.
 */
export function checkMtu(
  hosts: readonly HostView[],
  oversized: readonly Pair[],
): readonly Finding[] {
  const describe = (host: HostView) => {
    const { name = '', mtu } = findOwnInterface(host) ?? {};
    const object = { kind: 'mtu', name: `${mtu} of ${name}` } as const;
    return { object, command: formatCommand(host, 'ip', 'link', 'show', name) };
  };
  if (oversized.length === 0)
    return findOddOnes(hosts, readMtu).map(({ node: host, value, others, usual }) =>
      createFinding('mtu-differs', 'notice', host, {
        ...describe(host),
        evidence: [`Its MTU is ${value}, that of ${formatList(others)} is ${usual}`],
      }),
    );
  return [...assignBlame(oversized)].map(([host, pairs]) => {
    const affects = listOtherEnds(host, pairs);
    const smaller = Math.min(...pairs.flatMap((pair) => findSmallerMtu(pair, hosts) ?? []));
    return createFinding('mtu-differs', 'critical', host, {
      ...describe(host),
      evidence: [
        `Small packets reach ${formatList(affects)}, and large ones are lost`,
        describeWay(host, affects, smaller),
      ],
      affects,
    });
  });
}

/** Names the route that may carry less than the interface sends, and the peers that are reached by it. */
function describeWay(host: HostView, peers: readonly string[], mtu: number): string | undefined {
  const ways = (host.network?.links ?? []).flatMap(({ to, address, route }) => {
    const way = route?.table === 'main' && !route.isSingle ? readWay(route.text) : undefined;
    return way && peers.includes(to) ? [{ way, address }] : [];
  });
  const [first] = listGroups(ways, ({ way }) => way);
  if (first === undefined) return undefined;
  const addresses = first.map(({ address }) => address).join();
  return `Its MTU is ${readMtu(host)}, and the way ${first[0].way} to ${addresses} may only carry ${mtu}`;
}
