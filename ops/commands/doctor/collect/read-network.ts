// From the output of a host's commands to the facts of its network, with the answers to its pings. The functions are pure.
import { linesOf, type Network, readNetwork, type Sections } from '../../../../host/index.ts';
import { ports } from '../../../client/ports.ts';
import type { Peer } from './scripts.ts';

export function readNodeNetwork(sections: Sections, peers: readonly Peer[]): Network {
  const network = readNetwork(sections, peers, ports);
  const links = network.links.map((link, index) => ({ ...link, udp: readPing(sections, index) }));
  return { ...network, links };
}

function readPing(sections: Sections, index: number): boolean | null {
  const ping = linesOf(sections, 'udp').find((line) => line.startsWith(`${index} `)) ?? '';
  return /answered in|No answer from/.test(ping) ? ping.includes('answered in') : null;
}
