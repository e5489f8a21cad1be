// Findings about traffic between the hosts: routes, packet filters, and what slows it down.

import { type Block, describeRule } from '../../../../host/index.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import { listensOnLoopback } from './addresses.ts';
import { hasStaleSecret } from './configuration.ts';
import { type Finding, finding, list, on } from './finding.ts';
import { findSmallerMtu, isThrottled, mtuFindings, shapingFindings } from './interfaces.ts';
import { type Broken, blame, brokenLinks, groupBy } from './links.ts';
import { describeDetour, hasStaleNeighbour, reportNeighbour, routeFindings } from './routes.ts';
import { isInMaintenance, isStarting, missedBy, responds } from './situation.ts';

/** `explained`: nodes that have a cause already, which would also keep packets from them. */
export function trafficFindings(facts: Facts, explained: ReadonlySet<string>): readonly Finding[] {
  const isThere = (node: NodeFacts) =>
    !explained.has(node.id) &&
    !isInMaintenance(node, facts) &&
    !isStarting(node) &&
    !isCrashLooping(node);
  const all = brokenLinks(facts, ({ to }) => isThere(to));
  let open = all.filter((pair) => isUnrouted(pair) || lacksTcp(pair) || lacksUdp(pair));
  // A cause on one host also loses the answers to the other, so it explains both directions.
  const explain = (isCause: (pair: Broken) => boolean): readonly Broken[] => {
    const causes = all.filter((pair) => isCause(pair) && open.some((one) => isSamePair(one, pair)));
    open = open.filter((one) => !causes.some((pair) => isSamePair(one, pair)));
    return causes;
  };
  const unrouted = explain(isUnrouted);
  const ruled = explain((pair) => listStops(pair).some(({ block }) => block.isCertain));
  const detours = explain((pair) => pair.link.tcp === 'blocked' && describeDetour(pair) !== null);
  const stale = explain((pair) => pair.link.tcp === 'blocked' && hasStaleNeighbour(pair));
  const throttled = explain(isThrottled);
  const oversized = explain((pair) => findSmallerMtu(pair, facts) !== undefined);
  const filters = filterFindings(ruled);
  const others = facts.nodes.filter((one) => !filters.some(({ node }) => node === one.id));
  return [
    ...routeFindings([...unrouted, ...detours]),
    ...filters,
    ...others.filter(isThere).flatMap((node) => shutOut(node) ?? findLostGossip(node, facts) ?? []),
    ...stale.map(reportNeighbour),
    ...[...blame(open, () => false)].flatMap(([node, links]) => blocks(node, links)),
    ...shapingFindings(facts, throttled),
    ...mtuFindings(facts, oversized),
  ];
}

/** A routing rule for the cluster's ports may lead where other packets cannot go. */
function isUnrouted({ link }: Broken): boolean {
  return link.noRoute !== null && (link.tcp === 'blocked' || link.tcp === null);
}

function isSamePair(one: Broken, { from, to }: Broken): boolean {
  return [one.from, one.to].every((end) => end === from || end === to);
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

function listBlocks({ host }: NodeFacts): readonly Block[] {
  return host?.network?.blocks ?? [];
}

/** The rules at both ends that stop, or may stop, the very packets that went missing. */
function listStops(pair: Broken) {
  const lacks = { tcp: lacksTcp(pair), udp: lacksUdp(pair) };
  const listAt = (node: NodeFacts, other: NodeFacts, requests: 'in' | 'out') =>
    listBlocks(node)
      .filter(({ peer, packet }) => peer === other.id && lacks[packet.protocol])
      .filter(({ kind, packet }) => (packet.direction === requests) === (kind !== 'reply'))
      .map((block) => ({ node, block, pair }));
  return [...listAt(pair.to, pair.from, 'in'), ...listAt(pair.from, pair.to, 'out')];
}

/** One finding for each host: the rule that cuts the most links. */
function filterFindings(ruled: readonly Broken[]): readonly Finding[] {
  const stops = ruled.flatMap(listStops).filter(({ block }) => block.isCertain);
  return groupBy(stops, ({ node }) => node.id).map((own) => {
    const [worst = own] = groupBy(own, ({ block }) => describeRule(block)).toSorted(
      (a, b) => b.length - a.length,
    );
    const [{ node, block }] = worst;
    const { udpLines, tcpLines } = describeLosses(
      node,
      worst.map(({ pair }) => pair),
    );
    const affects = [...new Set(own.flatMap((one) => one.block.peer ?? []))];
    return reportRule(node, block, [...udpLines, ...tcpLines], affects);
  });
}

function describeLosses(node: NodeFacts, links: readonly Broken[]) {
  const [tcp, udp] = [links.filter(lacksTcp), links.filter(lacksUdp)];
  const udpLines = describe(node, udp, ({ link }) => `UDP ${link.swimPort}`);
  const isBySize = tcp.some(({ link }) => link.tcp === 'small-only');
  const tcpLines = [
    ...describe(node, tcp, ({ link }) => `TCP ${link.port}`),
    ...(isBySize ? ['Small packets get through, and large ones are lost'] : []),
  ];
  return { tcp, udp, tcpLines, udpLines };
}

function blocks(node: NodeFacts, links: readonly Broken[]): readonly Finding[] {
  const { tcp, udp, tcpLines, udpLines } = describeLosses(node, links);
  const affects = [...new Set(links.map(({ from, to }) => (from === node ? to : from).id))];
  const [doubt] = links.flatMap(listStops);
  const clear = node.host?.network?.blocks && 'No rule on this host drops these packets';
  const none = doubt
    ? `Cannot tell whether this rule on ${doubt.node.id} stops them: ${describeRule(doubt.block)}`
    : clear;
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
function findLostGossip(node: NodeFacts, facts: Facts): Finding | undefined {
  const by = missedBy(node, facts);
  const block = listBlocks(node).find(
    ({ kind, peer, isCertain }) => isCertain && kind === 'gossip' && by.includes(peer ?? ''),
  );
  if (block === undefined || !responds(node)) return undefined;
  return reportRule(node, block, [`It is a member, but cannot be reached by ${list(by)}`], []);
}

function reportRule(
  node: NodeFacts,
  block: Block,
  lines: readonly string[],
  affects: readonly string[],
): Finding {
  const { tool, table, chain, rule } = block;
  const words = tool === 'nft' ? ['list', 'chain', ...table.split(' ')] : ['-t', table, '-S'];
  return finding('packet-filter', 'critical', node, {
    object: { kind: 'rule', name: describeRule(block) },
    evidence: [...lines, `Rule: ${rule}`],
    command: on(node, 'sudo', tool, ...words, chain),
    affects,
  });
}

/** The other nodes get through, and the operator does not. */
function shutOut(node: NodeFacts): Finding | undefined {
  const { failure, certificate } = node.api;
  // The same rule may keep the host from reaching its own node.
  const isUp = responds(node) || node.host?.network?.listeners.some(({ isOwn }) => isOwn);
  const block = listBlocks(node).find(({ peer, isCertain }) => peer === null && isCertain);
  if (failure?.kind !== 'silent' || certificate !== null || !isUp || !block) return undefined;
  const state = responds(node) ? 'answers on its host, but not' : 'listens, but does not answer';
  return reportRule(node, block, [`It ${state} at ${node.url}: ${failure.text}`], []);
}
