// Joins a host's network with its answers about names, routes and peers, for the findings. The functions are pure.

import type { Link, Network } from '../findings/facts.ts';
import type { HostNetwork } from '../model/network.ts';
import type { Section, Sections } from '../model/sections.ts';
import { type End, listFlows } from '../network/blocks.ts';
import { findRoute } from '../network/routes.ts';
import { findLimiter } from '../network/shaping.ts';
import { type OwnEnd, traceTraffic, type UsualEnd } from '../network/traffic.ts';

/** A TCP port of a host that runs the service. A host may have several. */
export type Peer = End & { readonly id: string; readonly port: number };

/** The exit code of `getent` for a name that does not exist. */
const unknownNameCode = 2;
/** The probes exit as curl does. */
const probeCodes = { refused: 7, timedOut: 28, untrusted: 60 } as const;

/** The sections of a link have the index of its peer in their names. UDP is left to the caller. */
export function readNetwork(
  network: HostNetwork,
  answers: Sections,
  peers: readonly Peer[],
  usual: UsualEnd,
): Network {
  const names = readNames(answers);
  const ends = peers.map((one) => ({ ...one, address: names[one.address]?.[0] ?? one.address }));
  const { own, blocks } = traceTraffic(network, ends, usual);
  return {
    interfaces: network.interfaces,
    listeners: network.listeners,
    blocks,
    dropping: listDroppingRules(network),
    names,
    links: peers.map((peer, index) => ({
      ...readLink(peer, index, answers),
      route: findRoute(answers.get(`route:${index}`)?.lines ?? [], own?.device),
      ...(own && findPath(network, own, ends[index] ?? peer)),
    })),
  };
}

/** `kind` is that of `listNameCommands`. */
export function readNames(sections: Sections, kind = 'name'): Network['names'] {
  const names: Record<string, readonly string[]> = {};
  for (const [section, { lines, code }] of sections) {
    if (!section.startsWith(`${kind}:`) || (code !== 0 && code !== unknownNameCode)) continue;
    const addresses = lines.map((line) => line.replace(/ .*/s, ''));
    names[section.slice(kind.length + 1)] = [...new Set(addresses)];
  }
  return names;
}

/** Leaves out the rules for containers, and those for broken packets. */
function listDroppingRules({ filter }: HostNetwork): readonly string[] {
  const nft = (filter?.nftables ?? []).filter((line) => /(^|\s)(drop|reject)\b/.test(line));
  const iptables = (filter?.iptables ?? []).filter((line) =>
    /-j (DROP|REJECT)|^:(IN|OUT)PUT DROP/.test(line),
  );
  return [...nft, ...iptables]
    .map((line) => line.trim())
    .filter((line) => !/hook forward|^-A (FORWARD|DOCKER)|ct state invalid/.test(line));
}

function findPath(
  { shaping, neighbours }: HostNetwork,
  own: OwnEnd,
  peer: End,
): Pick<Link, 'neighbour' | 'limiter'> {
  const limiters = listFlows(own, peer, own.device)
    .filter(({ packet }) => packet.direction === 'out')
    .flatMap(({ packet }) => findLimiter(shaping, packet) ?? []);
  const entry = neighbours.find((line) =>
    line.startsWith(`${peer.address} dev ${own.device} lladdr `),
  );
  return {
    neighbour: entry?.split(' ', 5).join(' '),
    limiter: limiters.find(({ isHolding }) => isHolding) ?? limiters[0],
  };
}

function readLink({ id, address, port, swimPort }: Peer, index: number, sections: Sections): Link {
  const route = sections.get(`route:${index}`);
  const probe = sections.get(`tcp:${index}`);
  const refusal = route?.lines.find((line) => line.startsWith('RTNETLINK answers: '));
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
    connectMs: 1_000 * (Number(probe?.lines[0]) || 0),
    tcp: readProbe(probe),
    udp: null,
  };
}

function readProbe(probe: Section | undefined): Link['tcp'] {
  if (probe === undefined) return null;
  if (probe.code === 0) return 'answered';
  if (probe.code === probeCodes.untrusted) return 'untrusted';
  if (probe.lines.includes('large-lost')) return 'small-only';
  if (Number(probe.lines[0]) > 0) return 'connected';
  return probe.code === probeCodes.refused || probe.code === probeCodes.timedOut ? 'blocked' : null;
}
