// Findings about traffic between the hosts: routes, packet filters, and what slows it down.
import type { Facts, Interface, NodeFacts } from '../facts.ts';
import { listensOnLoopback } from './addresses.ts';
import { hasStaleSecret } from './configuration.ts';
import { type Finding, finding, list, on } from './finding.ts';
import { type Broken, blame, brokenLinks } from './links.ts';
import { isInMaintenance, isStarting, oddOnes, ownLink, responds } from './situation.ts';

/** `explained`: nodes that have a cause already, which would also keep packets from them. */
export function trafficFindings(facts: Facts, explained: ReadonlySet<string>): readonly Finding[] {
  const isThere = (node: NodeFacts) =>
    !explained.has(node.id) &&
    !isInMaintenance(node, facts) &&
    !isStarting(node) &&
    !isCrashLooping(node);
  const unrouted = brokenLinks(facts, (pair) => whyUnrouted(pair) !== null && isThere(pair.to));
  const isRouted = ({ from, to }: Broken) =>
    !unrouted.some((pair) => [pair.from, pair.to].every((end) => end === from || end === to));
  const blocked = brokenLinks(
    facts,
    (pair) => isThere(pair.to) && isRouted(pair) && (lacksTcp(pair) || lacksUdp(pair)),
  );
  const blamed = blame(
    blocked.filter((pair) => !isThrottled(pair)),
    (node) => rulesOf(node).length > 0,
  );
  return [
    ...facts.nodes.flatMap((node) => routes(node, unrouted)),
    ...[...blamed].flatMap(([node, links]) => blocks(node, links)),
    ...facts.nodes.flatMap((node) => (blamed.has(node) || !isThere(node) ? [] : shutOut(node))),
    ...facts.nodes.flatMap((node) => shaping(node, blocked.filter(isThrottled))),
    ...oddOnes(facts.nodes, (node) => clusterInterface(node)?.mtu).map((odd) =>
      finding('mtu-differs', 'warning', odd.node, {
        evidence: [`Its MTU is ${odd.value}, that of ${list(odd.others)} is ${odd.usual}`],
        command: on(odd.node, 'ip', 'link', 'show', clusterInterface(odd.node)?.name ?? ''),
      }),
    ),
  ];
}

/** It may have died between its answer to one host and the attempt of the next. */
function isCrashLooping({ host }: NodeFacts): boolean {
  const recent = (host?.service.exits ?? []).filter(({ agoMs }) => agoMs < 60_000);
  return recent.filter(({ crashed }) => crashed).length >= 2;
}

function lacksTcp({ link, to }: Broken): boolean {
  const isLacking = link.tcp === 'blocked' || link.tcp === 'small-only';
  return isLacking && responds(to) && !listensOnLoopback(to);
}

/** A node ignores a ping that has another secret than its own, as if it had not arrived. */
function lacksUdp({ link, from, to }: Broken): boolean {
  if (link.udp !== false || !responds(to) || hasStaleSecret(to)) return false;
  const [sender, receiver] = [from, to].map(({ host }) => host?.configuration ?? null);
  if (receiver?.settings?.clustered === false) return false;
  return receiver === null || sender?.secretChecksum === receiver?.secretChecksum;
}

function rulesOf({ host }: NodeFacts): readonly string[] {
  return host?.network?.dropping ?? [];
}

/** A host may have several networks, so a route by another interface counts only if nothing gets through. */
function whyUnrouted(pair: Broken): string | null {
  const { noRoute, device } = pair.link;
  const own = clusterInterface(pair.from)?.name;
  const isDetour =
    device && own && device !== own && rulesOf(pair.to).length === 0 && lacksTcp(pair);
  return (
    noRoute ?? (isDetour ? `it leads to ${device}, and the node's address is on ${own}` : null)
  );
}

function isThrottled({ from, to }: Broken): boolean {
  const ends = [from, to];
  return ends.some((end) => clusterInterface(end)?.shaping) && ends.flatMap(rulesOf).length === 0;
}

function routes(node: NodeFacts, unrouted: readonly Broken[]): readonly Finding[] {
  const own = unrouted.filter(({ from }) => from === node);
  const [first] = own;
  if (first === undefined) return [];
  return [
    finding('route-missing', 'critical', node, {
      evidence: own.map(
        (pair) => `No route to ${pair.link.to} at ${pair.link.address}: ${whyUnrouted(pair)}`,
      ),
      command: on(node, 'ip', 'route', 'get', first.link.address),
      affects: own.map(({ to }) => to.id),
    }),
  ];
}

function blocks(node: NodeFacts, links: readonly Broken[]): readonly Finding[] {
  const [tcp, udp] = [links.filter(lacksTcp), links.filter(lacksUdp)];
  const affects = [...new Set(links.map(({ from, to }) => (from === node ? to : from).id))];
  const udpLines = describe(node, udp, ({ link }) => `UDP ${link.swimPort}`);
  const isBySize = tcp.some(({ link }) => link.tcp === 'small-only');
  const tcpLines = [
    ...describe(node, tcp, ({ link }) => `TCP ${link.port}`),
    ...(isBySize ? ['Small packets get through, and large ones are lost'] : []),
  ];
  if (rulesOf(node).length > 0) return [filtered(node, [...udpLines, ...tcpLines], affects)];
  const none = node.host?.network ? 'No rule on this host drops packets' : undefined;
  return [
    ...udp.slice(0, 1).map(({ from, link }) =>
      finding('udp-blocked', 'critical', node, {
        evidence: [...udpLines, none],
        command: on(from, 'sudo', 'engram', 'ping', withPort(link.address, link.swimPort)),
        affects,
      }),
    ),
    ...tcp.slice(0, 1).map(({ from, to, link }) => {
      const url = `${new URL(to.url).protocol}//${withPort(link.address, link.port)}/health`;
      const curl = ['curl', '-ksS', '--max-time', 5, url];
      return finding('tcp-blocked', 'critical', node, {
        evidence: [...tcpLines, none],
        command:
          link.tcp === 'small-only'
            ? `printf 'X-Padding: %09000d' 0 | ${on(from, ...curl, '-H', '@-')}`
            : on(from, ...curl),
        affects,
      });
    }),
  ];
}

export function withPort(address: string, port: number): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}

function describe(node: NodeFacts, links: readonly Broken[], portOf: (pair: Broken) => string) {
  const inward = links.filter(({ to }) => to === node);
  const outward = links.filter(({ from }) => from === node);
  return [
    ...inward
      .slice(0, 1)
      .map(
        (first) => `${portOf(first)} does not answer ${list(inward.map(({ from }) => from.id))}`,
      ),
    ...outward
      .slice(0, 1)
      .map(
        (first) =>
          `It gets no answer from ${portOf(first)} of ${list(outward.map(({ to }) => to.id))}`,
      ),
  ];
}

/** A rule on the source port lets the pings of `doctor` through, which come from another. */
export function filtersGossip(node: NodeFacts): boolean {
  const port = ownLink(node)?.swimPort;
  return rulesOf(node).some((rule) => new RegExp(`sport ${port}\\b`).test(rule));
}

export function filtered(
  node: NodeFacts,
  lines: readonly string[],
  affects: readonly string[],
): Finding {
  const rules = rulesOf(node);
  const isIptables = rules.every((rule) => /^[-:]/.test(rule));
  return finding('packet-filter', 'critical', node, {
    evidence: [...lines, ...rules.slice(0, 4).map((rule) => `Rule: ${rule}`)],
    command: isIptables
      ? on(node, 'sudo', 'iptables-save')
      : on(node, 'sudo', 'nft', 'list', 'ruleset'),
    affects,
  });
}

/** The other nodes get through, and the operator does not. */
function shutOut(node: NodeFacts): readonly Finding[] {
  const { failure, certificate } = node.api;
  const isShutOut = failure?.kind === 'silent' && certificate === null && responds(node);
  if (!isShutOut || rulesOf(node).length === 0 || listensOnLoopback(node)) return [];
  return [filtered(node, [`It answers on its host, but not at ${node.url}: ${failure.text}`], [])];
}

function clusterInterface(node: NodeFacts): Interface | undefined {
  return node.host?.network?.interfaces.find(({ address }) => address === ownLink(node)?.address);
}

/** `blocked`: links on which such a rule lets nothing through in time. */
function shaping(node: NodeFacts, blocked: readonly Broken[]): readonly Finding[] {
  const { name = '', shaping: rule } = clusterInterface(node) ?? {};
  if (!rule) return [];
  const cut = blocked.flatMap(({ from, to }) => (from === node ? [to] : to === node ? [from] : []));
  const affects = [...new Set(cut.map(({ id }) => id))];
  return [
    finding('traffic-shaped', affects.length > 0 ? 'critical' : 'notice', node, {
      object: { kind: 'rule', name: `qdisc of ${name}` },
      evidence: [`Traffic that leaves ${name} is delayed or throttled: ${rule}`],
      affects,
      command: on(node, 'sudo', 'tc', 'qdisc', 'show', 'dev', name),
    }),
  ];
}
