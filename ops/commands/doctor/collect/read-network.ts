// From the output of a host's commands to the facts of its network, with the answers to its pings. The functions are pure.
import {
  type HostNetwork,
  linesOf,
  type Network,
  readNetwork,
  type Sections,
} from '../../../../host/index.ts';
import { ports } from '../../../client/ports.ts';
import type { Peer } from './scripts.ts';

/** The links to the nodes that have `restarted` meanwhile count as not tried. */
export function readNodeNetwork(
  own: HostNetwork,
  sections: Sections,
  peers: readonly Peer[],
  restarted: readonly string[] = [],
): Network {
  const network = readNetwork(own, sections, peers, ports);
  const links = network.links.map((link, index) =>
    restarted.includes(link.to)
      ? { ...link, tcp: null, udp: null }
      : { ...link, udp: readPing(sections, index) },
  );
  // A program that the unit runs before the node is not the node.
  const listeners = network.listeners.map((one) => ({
    ...one,
    isOwn: one.isOwn && one.process === 'engram',
  }));
  return { ...network, listeners, links };
}

function readPing(sections: Sections, index: number): boolean | null {
  const ping = linesOf(sections, 'udp').find((line) => line.startsWith(`${index} `)) ?? '';
  return /answered in|No answer from/.test(ping) ? ping.includes('answered in') : null;
}
