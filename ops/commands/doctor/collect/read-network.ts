// From the output of a host's commands to the facts of its network. Pure functions.
import {
  type End,
  findLimiter,
  findRoute,
  linesOf,
  listFlows,
  type OwnEnd,
  readHostNetwork,
  type Section,
  type Sections,
} from '../../../../host/index.ts';
import { ports } from '../../../client/ports.ts';
import type { Link, Network } from '../facts.ts';
import { largeLostLine, type Peer } from './scripts.ts';

export function readNetwork(sections: Sections, peers: readonly Peer[]): Network {
  const names = [...sections].flatMap(([name, { lines, code }]) =>
    // 2 is "not found".
    name.startsWith('name:') && (code === 0 || code === 2)
      ? [[name.slice('name:'.length), [...new Set(lines.map((line) => line.split(' ')[0]))]]]
      : [],
  );
  const resolved: Network['names'] = Object.fromEntries(names);
  const ends = peers.map((one) => ({ ...one, address: resolved[one.address]?.[0] ?? one.address }));
  const { own, ...host } = readHostNetwork(sections, ends, ports);
  return {
    ...host,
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
