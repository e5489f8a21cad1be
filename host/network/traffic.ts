// Traces the traffic between a host and its peers through the host's packet filter. The functions are pure.
import { isIP } from 'node:net';
import type { HostNetwork } from '../model/network.ts';
import { type Block, type End, findBlocks, listFlows, parseChains } from './blocks.ts';

export type NodeEnd = End & { readonly id: string };

/** What to assume of a host that is not among the nodes. Without an address, that of the login counts. */
export type UsualEnd = {
  readonly address?: string | undefined;
  readonly http?: number;
  readonly swim?: number;
};

// 10.0.0.5:8080, [::1]:8080, or :8080 for a redirect on this host
const forwardTarget = /^\[?(.*?)\]?:(\d+)$/;

/** Returns the host's own end, and the packets that its rules stop. A node with several TCP ports has an end for each. */
export function traceTraffic(network: HostNetwork, nodes: readonly NodeEnd[], usual: UsualEnd) {
  const own = findOwnEnd(network, nodes, usual);
  return { own, blocks: own && listBlocks(network, own, nodes) };
}

export type OwnEnd = End & { readonly device: string };

/** Finds the node's address, or behind NAT the one at which the login arrived. */
function findOwnEnd(
  { interfaces, login }: HostNetwork,
  peers: readonly NodeEnd[],
  usual: UsualEnd,
): OwnEnd | undefined {
  const address = login.at ?? usual.address ?? '';
  const { port = usual.http, swimPort = usual.swim } = peers[0] ?? {};
  for (const end of [...peers, { address, port, swimPort }]) {
    const device = interfaces.find((one) => one.address === end.address)?.name;
    if (device !== undefined && device !== 'lo') return { ...end, device };
  }
  return undefined;
}

/**
 * Traces the traffic with each peer, and with the operator, through the rules. Returns undefined if none could be
 * read.
 */
function listBlocks(
  { filter, interfaces, listeners, login }: HostNetwork,
  own: OwnEnd,
  peers: readonly NodeEnd[],
): readonly Block[] | undefined {
  if (filter === undefined) return undefined;
  const chains = parseChains(filter.nftables, filter.iptables);
  const isLocal = (address: string) =>
    address.startsWith('127.') || interfaces.some((one) => one.address === address);
  const isDeadEnd = (target: string, protocol: string) => {
    const [, address, port] = forwardTarget.exec(target) ?? [];
    if (address === undefined || (address !== '' && !isLocal(address))) return false;
    return !listeners.some((one) => one.protocol === protocol && one.port === Number(port));
  };
  const otherPorts = peers.filter(
    ({ address, port }) => address === own.address && port !== own.port,
  );
  const listAllFlows = (peer: End) =>
    [own, ...otherPorts].flatMap((end) => listFlows(end, peer, own.device));
  return [...peers, { id: null, address: login.from ?? '' }]
    .filter(({ address }) => isIP(address) === isIP(own.address) && !isLocal(address))
    .flatMap((peer) =>
      findBlocks(chains, listAllFlows(peer), isDeadEnd).map((block) => ({
        ...block,
        peer: peer.id,
      })),
    );
}
