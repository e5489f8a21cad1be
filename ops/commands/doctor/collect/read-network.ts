// From the output of a host's commands to the facts of its network. Pure functions.
import { isIP } from 'node:net';
import { ports } from '../../../client/ports.ts';
import type { Interface, Link, Listener, Network } from '../facts.ts';
import { type Block, type End, findBlocks, listFlows, parseChains } from '../network/blocks.ts';
import { findRoute } from '../network/routes.ts';
import { findLimiter } from '../network/shaping.ts';
import { largeLostLine, type Peer } from './scripts.ts';
import { linesOf, type Section, type Sections } from './sections.ts';

export function readNetwork(sections: Sections, peers: readonly Peer[]): Network {
  const names = [...sections].flatMap(([name, { lines, code }]) =>
    // 2 is "not found".
    name.startsWith('name:') && (code === 0 || code === 2)
      ? [[name.slice('name:'.length), [...new Set(lines.map((line) => line.split(' ')[0]))]]]
      : [],
  );
  const interfaces = linesOf(sections, 'addresses').flatMap((line) => interfaceOf(line, sections));
  const listeners = linesOf(sections, 'sockets').flatMap(listenerOf);
  const resolved: Network['names'] = Object.fromEntries(names);
  const ends = peers.map((one) => ({ ...one, address: resolved[one.address]?.[0] ?? one.address }));
  const own = findOwnEnd(sections, interfaces, ends);
  return {
    interfaces,
    listeners,
    blocks: own && readBlocks(sections, { interfaces, listeners }, own, ends),
    dropping: [
      ...linesOf(sections, 'nftables').filter((line) => /(^|\s)(drop|reject)\b/.test(line)),
      ...linesOf(sections, 'iptables').filter((line) =>
        /-j (DROP|REJECT)|^:(IN|OUT)PUT DROP/.test(line),
      ),
    ]
      .map((line) => line.trim())
      .filter((line) => !/hook forward|^-A (FORWARD|DOCKER)|ct state invalid/.test(line)),
    names: resolved,
    links: peers.map((peer, index) => ({
      ...linkOf(peer, index, sections),
      route: findRoute(sections.get(`route:${index}`)?.lines ?? [], own?.device),
      ...(own && readPath(sections, own, ends[index] ?? peer)),
    })),
  };
}

type OwnEnd = End & { readonly device: string };

/** The node's address, or behind NAT the one at which the login arrived. */
function findOwnEnd(
  sections: Sections,
  interfaces: readonly Interface[],
  peers: readonly Peer[],
): OwnEnd | undefined {
  const [, , address = ''] = linesOf(sections, 'login')[0]?.split(' ') ?? [];
  const { port = ports.http, swimPort = ports.swim } = peers[0] ?? {};
  return [...peers, { address, port, swimPort }].flatMap((end) => {
    const device = interfaces.find((one) => one.address === end.address)?.name;
    return device === undefined || device === 'lo' ? [] : [{ ...end, device }];
  })[0];
}

function readBlocks(
  sections: Sections,
  { interfaces, listeners }: Pick<Network, 'interfaces' | 'listeners'>,
  own: OwnEnd,
  peers: readonly Peer[],
): readonly Block[] | undefined {
  if (['nftables', 'iptables'].every((name) => sections.get(name)?.code !== 0)) return undefined;
  const chains = parseChains(linesOf(sections, 'nftables'), linesOf(sections, 'iptables'));
  const isLocal = (address: string) =>
    address.startsWith('127.') || interfaces.some((one) => one.address === address);
  const isDeadEnd = (target: string, protocol: string) => {
    const [, address, port] = /^\[?(.*?)\]?:(\d+)$/.exec(target) ?? [];
    if (address === undefined || (address !== '' && !isLocal(address))) return false;
    return !listeners.some((one) => one.protocol === protocol && one.port === Number(port));
  };
  const [operator = ''] = linesOf(sections, 'login')[0]?.split(' ') ?? [];
  return [...peers, { id: null, address: operator }]
    .filter(({ address }) => isIP(address) === isIP(own.address) && !isLocal(address))
    .flatMap((peer) =>
      findBlocks(chains, listFlows(own, peer, own.device), isDeadEnd).map((block) => ({
        ...block,
        peer: peer.id,
      })),
    );
}

function readPath(sections: Sections, own: OwnEnd, peer: End): Pick<Link, 'neighbour' | 'limiter'> {
  const limiters = listFlows(own, peer, own.device)
    .filter(({ packet }) => packet.direction === 'out')
    .flatMap(({ packet }) => findLimiter(linesOf(sections, 'shaping'), packet) ?? []);
  const entry = linesOf(sections, 'neighbours').find((line) =>
    line.startsWith(`${peer.address} dev ${own.device} lladdr `),
  );
  return {
    neighbour: entry?.split(' ', 5).join(' '),
    limiter: limiters.find(({ isHolding }) => isHolding) ?? limiters[0],
  };
}

function interfaceOf(line: string, sections: Sections): readonly Interface[] {
  const [, name, address] = /^\d+: (\S+)\s+inet6? ([\da-f.:]+)/.exec(line) ?? [];
  if (name === undefined || address === undefined || address.startsWith('fe80:')) return [];
  const device = linesOf(sections, 'devices').find(
    (other) => /^\d+: ([^:@]+)/.exec(other)?.[1] === name,
  );
  const mtu = / mtu (\d+)/.exec(device ?? '')?.[1];
  const shaping = linesOf(sections, 'shaping').find(
    (other) => /^qdisc (netem|tbf|htb) /.test(other) && other.includes(` dev ${name} `),
  );
  return [
    {
      name,
      address,
      hardware: /link\/ether (\S+)/.exec(device ?? '')?.[1],
      mtu: mtu === undefined ? null : Number(mtu),
      shaping: shaping?.trim() ?? null,
    },
  ];
}

function listenerOf(line: string): readonly Listener[] {
  const [, protocol, address = '', port] =
    /^(tcp|udp)\s+\S+\s+\d+\s+\d+\s+(\S+):(\d+)\s/.exec(line) ?? [];
  const [, process, pid] = /users:\(\("(.*?)",pid=(\d+)/.exec(line) ?? [];
  if (protocol === undefined) return [];
  return [
    {
      protocol,
      address,
      port: Number(port),
      process: process ?? null,
      pid: pid === undefined ? null : Number(pid),
      isOwn: line.endsWith(' own'),
    },
  ];
}

function linkOf({ id, address, port, swimPort }: Peer, index: number, sections: Sections): Link {
  const route = sections.get(`route:${index}`);
  const refusal = route?.lines.find((line) => line.startsWith('RTNETLINK answers: '));
  const ping = linesOf(sections, 'udp').find((line) => line.startsWith(`${index} `)) ?? '';
  return {
    to: id,
    address,
    port,
    swimPort,
    noRoute:
      refusal
        ?.replace('RTNETLINK answers: ', '')
        .replace('Invalid argument', 'a blackhole route') ?? null,
    device: / dev (\S+)/.exec(route?.lines[0] ?? '')?.[1] ?? null,
    connectMs: 1_000 * (Number(sections.get(`tcp:${index}`)?.lines[0]) || 0),
    tcp: tcpOf(sections.get(`tcp:${index}`)),
    udp: /answered in|No answer from/.test(ping) ? ping.includes('answered in') : null,
  };
}

/** By the exit code of curl, and the time that it needed to connect. */
function tcpOf(curl: Section | undefined): Link['tcp'] {
  if (curl === undefined) return null;
  if (curl.code === 0) return 'answered';
  if (curl.code === 60) return 'untrusted';
  if (curl.lines.includes(largeLostLine)) return 'small-only';
  if (Number(curl.lines[0]) > 0) return 'connected';
  return curl.code === 7 || curl.code === 28 ? 'blocked' : null;
}
