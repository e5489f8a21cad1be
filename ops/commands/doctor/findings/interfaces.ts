// Findings about the shaping and the MTU of the interface that a node uses. Without a symptom, they are notices.

import { readWay, slowMs } from '../../../../host/index.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import { type Finding, finding, list, on } from './finding.ts';
import { type Broken, blame, brokenLinks, groupBy } from './links.ts';
import { clusterInterface, oddOnes } from './situation.ts';

const ethernetMtu = 1_500;

export function isThrottled({ link }: Broken): boolean {
  return link.limiter?.isHolding ?? false;
}

/** `cut`: throttled links that let nothing through in time. */
export function shapingFindings(facts: Facts, cut: readonly Broken[]): readonly Finding[] {
  const isCut = (pair: Broken) => cut.some(({ link }) => link === pair.link);
  const isSlow = ({ link }: Broken) =>
    (link.connectMs ?? 0) >= slowMs ||
    link.tcp === 'connected' ||
    facts.cluster.lag.some(({ node, seconds }) => node === link.to && seconds > 1);
  const limited = brokenLinks(facts, ({ link }) => link.limiter !== undefined);
  return groupBy(limited, ({ from, link }) => `${from.id} ${link.limiter?.place}`).flatMap(
    (pairs) => {
      const [{ from, link }] = pairs;
      if (link.limiter === undefined) return [];
      const { kind, place, options, isShared } = link.limiter;
      const hurt = pairs.filter((pair) => isCut(pair) || (isThrottled(pair) && isSlow(pair)));
      const affects = hurt.map(({ to }) => to.id);
      const severity = hurt.some(isCut) ? 'critical' : 'warning';
      return finding('traffic-shaped', hurt.length > 0 ? severity : 'notice', from, {
        object: { kind, name: `${place} ${options}` },
        evidence: [
          hurt.length > 0
            ? `It holds back the packets to ${list(affects)}, which are late or lost`
            : `Packets to ${list(pairs.map(({ to }) => to.id))} pass through the ${kind} ${options}`,
          isShared ? 'It is part of a larger setup' : undefined,
        ],
        command: on(from, 'sudo', 'tc', '-s', kind, 'show', ...place.split(' ', 2)),
        affects,
      });
    },
  );
}

const readMtu = (node: NodeFacts) => clusterInterface(node)?.mtu;

/** TCP keeps to the smaller MTU of its two ends, so only one below both can help. */
export function findSmallerMtu({ from, to, link }: Broken, { nodes }: Facts): number | undefined {
  if (link.tcp !== 'small-only') return undefined;
  const used = Math.min(readMtu(from) ?? 0, readMtu(to) ?? 0);
  return [ethernetMtu, ...nodes.flatMap((node) => readMtu(node) ?? [])].find((mtu) => mtu < used);
}

/** `oversized`: links that have a smaller MTU to try. */
export function mtuFindings(facts: Facts, oversized: readonly Broken[]): readonly Finding[] {
  const describe = (node: NodeFacts) => {
    const { name = '', mtu } = clusterInterface(node) ?? {};
    const object = { kind: 'mtu', name: `${mtu} of ${name}` } as const;
    return { object, command: on(node, 'ip', 'link', 'show', name) };
  };
  if (oversized.length === 0)
    return oddOnes(facts.nodes, readMtu).map(({ node, value, others, usual }) =>
      finding('mtu-differs', 'notice', node, {
        ...describe(node),
        evidence: [`Its MTU is ${value}, that of ${list(others)} is ${usual}`],
      }),
    );
  return [...blame(oversized, () => false)].map(([node, pairs]) => {
    const affects = [...new Set(pairs.map(({ from, to }) => (from === node ? to : from).id))];
    const smaller = Math.min(...pairs.flatMap((pair) => findSmallerMtu(pair, facts) ?? []));
    return finding('mtu-differs', 'critical', node, {
      ...describe(node),
      evidence: [
        `Small packets reach ${list(affects)}, and large ones are lost`,
        describeWay(node, affects, smaller),
      ],
      affects,
    });
  });
}

/** Pages read this line, and add a route to each address. */
function describeWay(node: NodeFacts, peers: readonly string[], mtu: number): string | undefined {
  const ways = (node.host?.network?.links ?? []).flatMap(({ to, address, route }) => {
    const way = route?.table === 'main' && !route.isSingle ? readWay(route.text) : undefined;
    return way && peers.includes(to) ? [{ way, address }] : [];
  });
  const [first] = groupBy(ways, ({ way }) => way);
  if (first === undefined) return undefined;
  const addresses = first.map(({ address }) => address).join();
  return `Its MTU is ${readMtu(node)}, and the way ${first[0].way} to ${addresses} may only carry ${mtu}`;
}
