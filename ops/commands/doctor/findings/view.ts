// A node as the findings about any service see it.
import type { HostView, Link, Network, ServicePort } from '../../../../host/index.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import { hasStaleSecret } from './configuration.ts';
import { on, showHealth } from './finding.ts';
import { missedBy, ownLink, responds, settingsOf, viewUnit } from './situation.ts';

export type NodeView = HostView & { readonly node: NodeFacts };

export function viewNode(node: NodeFacts, facts: Facts): NodeView {
  const settings = settingsOf(node);
  const { partition, health } = node.api;
  return {
    ...viewUnit(node),
    node,
    clock: viewClock(node),
    network: viewNetwork(node, facts),
    ports: listPorts(node, facts),
    accepts: responds(node),
    address: ownLink(node)?.address,
    aliases: [node.id, settings?.advertised ?? [], new URL(node.url).hostname].flat(),
    advertised: settings?.clustered ? settings.advertised : null,
    isMissed: missedBy(node, facts).length > 0,
    isCutOff: partition?.majority === false || health?.initialized === false,
  };
}

function viewClock(node: NodeFacts): HostView['clock'] {
  if (node.api.clock !== null) return { offset: node.api.clock, command: showHealth(node) };
  const offset = node.host?.clock;
  return offset ? { offset, command: on(node, 'date', '-u') } : null;
}

function listPorts(node: NodeFacts, { nodes }: Facts): readonly ServicePort[] {
  const settings = settingsOf(node);
  if (settings === null) return [];
  const isPublic = nodes.length > 1;
  const http = { protocol: 'tcp', port: settings.httpPort, isPublic } as const;
  const gossip = { protocol: 'udp', port: settings.swimPort, isPublic } as const;
  return settings.clustered ? [http, gossip] : [http];
}

/** A ping that its receiver would ignore says nothing about the network. */
function viewNetwork(node: NodeFacts, { nodes }: Facts): Network | null {
  const network = node.host?.network;
  if (!network) return null;
  const isIgnored = ({ to }: Link) =>
    nodes.some((receiver) => receiver.id === to && ignoresPings(receiver, node));
  const links = network.links.map((link) => (isIgnored(link) ? { ...link, udp: null } : link));
  return { ...network, links };
}

/** A node ignores a ping that has another secret than its own, as if it had not arrived. */
function ignoresPings(receiver: NodeFacts, sender: NodeFacts): boolean {
  const configuration = receiver.host?.configuration;
  if (!configuration) return false;
  if (hasStaleSecret(receiver) || configuration.settings?.clustered === false) return true;
  return configuration.secretChecksum !== sender.host?.configuration?.secretChecksum;
}
