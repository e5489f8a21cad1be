// Follows the cluster's packets through the rules of one host, and finds the rule that stops each. The functions are pure.
import { isIPv6 } from 'node:net';
import { parseIptables } from './iptables.ts';
import { parseNftables } from './nftables.ts';
import type { Chain, Packet, Rule } from './packet.ts';

/** A client has no ports. */
export type End = {
  readonly address: string;
  readonly port?: number | undefined;
  readonly swimPort?: number | undefined;
};

export type Flow = {
  readonly packet: Packet;
  /** `gossip` is sent from the port to which it goes, unlike the pings of `doctor`. */
  readonly kind: 'request' | 'reply' | 'gossip';
};

export type Block = Flow & {
  /** A node's id; null for the operator's host. */
  readonly peer: string | null;
  readonly tool: Chain['tool'];
  readonly table: string;
  readonly chain: string;
  /** Its text, or `policyRule`. */
  readonly rule: string;
  /** False if that depends on something unknown, such as a rate or a mark. */
  readonly isCertain: boolean;
};

export const policyRule = 'policy drop';

type Outcome = 'accept' | 'return' | { readonly chain: Chain; readonly rule?: Rule };

const clientPort = 49_152;
const hooks = { in: ['prerouting', 'input'], out: ['output', 'postrouting'] };

/** nft also lists the chains of iptables, but cannot show all of their rules. */
export function parseChains(nft: readonly string[], iptables: readonly string[]): readonly Chain[] {
  const own = parseIptables(iptables);
  const names = new Set(own.map(({ table, name }) => `ip ${table} ${name}`));
  return [
    ...own,
    ...parseNftables(nft).filter(({ table, name }) => !names.has(`${table} ${name}`)),
  ];
}

export function listFlows(own: End, peer: End, device: string): readonly Flow[] {
  const flows: Flow[] = [];
  for (const [client, server] of [
    [peer, own],
    [own, peer],
  ] as const) {
    const add = (
      kind: Flow['kind'],
      protocol: Packet['protocol'],
      ports: number[],
      length = 60,
    ) => {
      const [from, to] = kind === 'reply' ? [server, client] : [client, server];
      const [sport = 0, dport = 0] = ports;
      const direction = to === own ? 'in' : 'out';
      const state = kind === 'reply' || length > 60 ? 'established' : 'new';
      const ends = { saddr: from.address, daddr: to.address, sport, dport };
      flows.push({ kind, packet: { direction, device, protocol, state, length, ...ends } });
    };
    if (server.port === undefined) continue;
    for (const length of [60, 1_500]) {
      add('request', 'tcp', [clientPort, server.port], length);
      add('reply', 'tcp', [server.port, clientPort], length);
    }
    if (server.swimPort === undefined || client.swimPort === undefined) continue;
    add('request', 'udp', [clientPort, server.swimPort]);
    add('reply', 'udp', [server.swimPort, clientPort]);
    add('gossip', 'udp', [client.swimPort, server.swimPort]);
  }
  return flows;
}

/**
 * Finds the rules that keep the flows from their goal. `isDeadEnd` says whether a forward leads to a port of this
 * host on which nothing listens.
 */
export function findBlocks(
  chains: readonly Chain[],
  flows: readonly Flow[],
  isDeadEnd: (target: string, protocol: string) => boolean,
): readonly Omit<Block, 'peer'>[] {
  const traced = flows.map((flow) => ({ flow, stops: tracePacket(chains, flow.packet) }));
  const isForward = ({ rule }: { readonly rule?: Rule }) => rule?.verdict === 'forward';
  const forwarded = traced
    .filter(({ stops }) => stops.some(isForward))
    .map(({ flow }) => flow.packet);
  return traced.flatMap(({ flow, stops }) => {
    const { direction, protocol, dport } = flow.packet;
    // Later rules see a forwarded connection with another port.
    const isDiverted = forwarded.some(
      (one) => one.direction === direction && one.protocol === protocol && one.dport === dport,
    );
    return (isDiverted ? stops.filter(isForward) : stops).map(({ chain, rule, isCertain }) => ({
      ...flow,
      tool: chain.tool,
      table: chain.table,
      chain: chain.name,
      rule: rule?.text ?? policyRule,
      isCertain: isCertain && (!isDiverted || isDeadEnd(rule?.target ?? '', protocol)),
    }));
  });
}

/** Returns the rules that may stop a packet. It must pass every chain on its hooks, so there can be several. */
function tracePacket(chains: readonly Chain[], packet: Packet) {
  const isOfFamily = ({ table }: Chain) =>
    table.startsWith('inet ') || table.startsWith('ip6 ') === isIPv6(packet.saddr);
  const known = new Map<Chain, readonly Outcome[]>();
  return chains
    .filter((chain) => hooks[packet.direction].includes(chain.hook) && isOfFamily(chain))
    .flatMap((chain) => {
      const policy: Outcome = chain.dropsByPolicy ? { chain } : 'accept';
      const outcomes = walkChain(chain, { chains, packet, known }).map((one) =>
        one === 'return' ? policy : one,
      );
      const stop = outcomes.findLast((one) => typeof one !== 'string');
      return stop ? [{ ...stop, isCertain: !outcomes.includes('accept') }] : [];
    });
}

type Walk = {
  readonly chains: readonly Chain[];
  readonly packet: Packet;
  readonly known: Map<Chain, readonly Outcome[]>;
};

/** Returns all that may happen to the packet. The kernel allows no loops between chains. */
function walkChain(chain: Chain, walk: Walk): readonly Outcome[] {
  const outcomes = new Set<Outcome>();
  for (const rule of chain.rules) {
    // A test answers null if we cannot judge it. The rule may then apply or not, so the walk follows both ways.
    const answers = rule.tests.map((test) => test(walk.packet));
    if (answers.includes(false)) continue;
    if (rule.verdict === 'forward' && walk.packet.state !== 'new') continue;
    const results = applyRule(chain, rule, walk);
    // A return from a chain that was jumped to goes on with the next rule here.
    const final = results.filter((one) => one !== 'return' || rule.verdict !== 'jump');
    for (const one of final) outcomes.add(one);
    if (final.length === results.length && !answers.includes(null)) return [...outcomes];
  }
  return [...outcomes, 'return'];
}

/** Returns what a matching rule does with the packet. The outcomes of a chain that it jumps to are remembered. */
function applyRule(chain: Chain, rule: Rule, walk: Walk): readonly Outcome[] {
  const { verdict, target } = rule;
  if (verdict === 'accept' || verdict === 'return') return [verdict];
  if (verdict === 'drop' || verdict === 'forward') return [{ chain, rule }];
  const next = walk.chains.find(({ table, name }) => table === chain.table && name === target);
  if (next === undefined) return ['return'];
  const outcomes = walk.known.get(next) ?? walkChain(next, walk);
  walk.known.set(next, outcomes);
  return outcomes;
}

export function describeRule({ tool, table, chain, rule }: Block): string {
  return `${tool} ${table} ${chain}: ${rule}`;
}
