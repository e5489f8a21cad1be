// Which links need a relay, what it does, and the rules that route packets through it. Pure functions.
//
// Each relay runs in the network of its node. For a link A → B, the relay at B handles what comes from A, and the relay
// at A the responses on connections from B. Packets are redirected by address translation, because since Linux 6.18 a
// user namespace may not rewrite them directly. Datagrams of the relay have their own connection tracking zones: in the
// default zone, B's own datagrams to A would count as replies to the relay and end there.
import type { LinkEffect } from './link.ts';

/** Sum of the effects on one direction. */
export type RelayEffect = Readonly<
  Record<Exclude<keyof LinkEffect, 'from' | 'to' | 'drop'>, number>
>;

export type RelayedPeer = {
  /** The peer's address. */
  readonly peer: string;
  /** Port on which the relay receives the peer's datagrams. See `streamPort` for TCP. */
  readonly port: number;
  /** The relay's source address towards the node. Rules translate it to the peer's address. */
  readonly alias: string;
  /** Effect on what the peer sends. */
  readonly inward: RelayEffect;
  /** Effect on the node's responses on the peer's connections. */
  readonly outward: RelayEffect;
};

/** The ports of the service whose packets are relayed. */
export type ServicePorts = { readonly udp: number; readonly tcp: readonly number[] };

export type RelayPlan = {
  readonly address: string;
  readonly ports: ServicePorts;
  readonly peers: readonly RelayedPeer[];
};

/** Added to the last number of the peer's address: its tracked datagrams keep this port when the plan changes. */
const firstPort = 20_000;
/** Connection tracking zones of datagrams into the relay, and out of it. */
const zones = { taken: 1, given: 2 } as const;
const calm: RelayEffect = { delay_ms: 0, jitter_ms: 0, duplicate: 0, reorder: 0, reorder_ms: 0 };

/** Where the relay takes a peer's connections to the service's TCP port with this index. */
export function streamPort(port: number, index: number): number {
  return port + 256 * index;
}

/** The relay plan of `node`; without peers if none of its links needs a relay. */
export function relayPlan(
  node: string,
  links: readonly LinkEffect[],
  addressOf: (node: string) => string,
  ports: ServicePorts,
): RelayPlan {
  const shaped = links.filter(({ delay_ms, duplicate, reorder }) =>
    [delay_ms, duplicate, reorder].some((value) => value !== undefined),
  );
  const peers = new Set(
    shaped
      .filter(({ from, to }) => from === node || to === node)
      .map(({ from, to }) => (from === node ? to : from)),
  );
  return {
    address: addressOf(node),
    ports,
    peers: [...peers].sort().map((peer) => {
      const host = Number(addressOf(peer).split('.').at(-1));
      return {
        peer: addressOf(peer),
        port: firstPort + host,
        alias: `127.1.0.${host}`,
        inward: sum(shaped.filter(({ from, to }) => from === peer && to === node)),
        outward: sum(shaped.filter(({ from, to }) => from === node && to === peer)),
      };
    }),
  };
}

/** The nftables rules for the node's network. They replace earlier ones. */
export function relayRules({ address, ports, peers }: RelayPlan): string {
  const table = 'table ip lab_relay';
  const clean = `${table}\ndelete ${table}\n`;
  if (peers.length === 0) return clean;
  const chain = (name: string, hook: string, rules: readonly string[]): string =>
    `  chain ${name} {\n    type ${hook}; policy accept;\n${rules.map((rule) => `    ${rule}\n`).join('')}  }`;
  const { udp } = ports;
  const tcp = `{ ${ports.tcp.join(', ')} }`;
  return [
    `${clean}${table} {`,
    chain(
      'taken_datagrams',
      'filter hook prerouting priority -300',
      peers.map(
        ({ peer }) =>
          `iifname != "lo" ip saddr ${peer} udp dport ${udp} ct zone set ${zones.taken}`,
      ),
    ),
    chain(
      'given_datagrams',
      'filter hook output priority -300',
      peers.map(({ alias }) => `ip saddr ${alias} udp dport ${udp} ct zone set ${zones.given}`),
    ),
    chain(
      'into_the_relay',
      'nat hook prerouting priority -100',
      peers.flatMap(({ peer, port }) => {
        const from = `iifname != "lo" ip saddr ${peer} ip daddr ${address}`;
        return [
          `${from} udp dport ${udp} redirect to :${port}`,
          ...ports.tcp.map(
            (own, index) => `${from} tcp dport ${own} redirect to :${streamPort(port, index)}`,
          ),
        ];
      }),
    ),
    chain(
      'out_of_the_relay',
      'nat hook postrouting priority 100',
      peers.flatMap(({ peer, port, alias }) => {
        const from = `oifname "lo" ip saddr ${alias}`;
        return [
          // The node may be bound to this port on all addresses, so the relay sends from another one.
          `${from} udp sport ${port} udp dport ${udp} snat to ${peer}:${udp}`,
          `${from} udp dport ${udp} snat to ${peer}`,
          `${from} tcp dport ${tcp} snat to ${peer}`,
        ];
      }),
    ),
    // Connections that existed before the rules would bypass the relay, so they are reset.
    chain(
      'older_connections',
      'filter hook input priority 0',
      peers.map(
        ({ peer }) => `iifname != "lo" ip saddr ${peer} tcp dport ${tcp} reject with tcp reset`,
      ),
    ),
    '}',
    '',
  ].join('\n');
}

function sum(effects: readonly LinkEffect[]): RelayEffect {
  return effects.reduce<RelayEffect>(
    (total, effect) => ({
      delay_ms: total.delay_ms + (effect.delay_ms ?? 0),
      jitter_ms: total.jitter_ms + (effect.jitter_ms ?? 0),
      duplicate: Math.max(total.duplicate, effect.duplicate ?? 0),
      reorder: Math.max(total.reorder, effect.reorder ?? 0),
      reorder_ms: Math.max(total.reorder_ms, effect.reorder_ms ?? 0),
    }),
    calm,
  );
}
