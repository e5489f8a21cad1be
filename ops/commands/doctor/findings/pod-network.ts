// Findings about the network between pods: a NetworkPolicy that closes a port, and gossip that does not arrive.
import type { Facts, NodeFacts } from '../facts.ts';
import { type Finding, finding, list, on } from './finding.ts';
import { missedBy } from './situation.ts';

export function checkPodNetwork(facts: Facts): readonly Finding[] {
  const lostGossip = checkGossip(facts);
  const closed = [...new Set(facts.nodes.flatMap(({ pod }) => pod?.closed ?? []))];
  if (closed.length === 0) return lostGossip;

  // Not every network enforces policies, so a closed port is only critical if packets are really lost.
  const severity = lostGossip.length > 0 ? 'critical' : 'warning';
  const policy = finding('pod-policy-blocks', severity, null, {
    evidence: [...closed, `Closed directions: ${listDirections(facts).join(' ')}`],
    command: 'kubectl describe networkpolicy',
  });
  return [policy, ...lostGossip];
}

function listDirections({ nodes }: Facts): readonly string[] {
  return (['ingress', 'egress'] as const).filter((direction) =>
    nodes.some(({ pod }) => pod?.closedDirections.includes(direction)),
  );
}

/** Returns the nodes that did not answer this pod's ping. */
function listUnreached({ pod }: NodeFacts): readonly string[] {
  return pod?.unreached ?? [];
}

/** Returns whether others have trouble reaching the node too. Without that, one lost ping is no finding. */
function isCutOff(node: NodeFacts, facts: Facts): boolean {
  if (missedBy(node, facts).length > 0) return true;
  return facts.nodes.some((other) => listUnreached(other).includes(node.id));
}

/** Names the node that reaches the fewest others. */
function checkGossip(facts: Facts): readonly Finding[] {
  const [worst] = facts.nodes
    .filter((node) => listUnreached(node).length > 0 && isCutOff(node, facts))
    .sort((left, right) => listUnreached(right).length - listUnreached(left).length);
  if (worst === undefined) return [];
  const unreached = listUnreached(worst);
  const peer = facts.nodes.find(({ id }) => unreached.includes(id));
  if (peer === undefined) return [];
  return [
    finding('pod-gossip-dropped', 'critical', worst, {
      evidence: [
        `From its host ${worst.pod?.host}, it gets no answer over UDP from ${list(unreached)}`,
      ],
      command: on(worst, 'engram', 'ping', new URL(peer.url).hostname),
      affects: unreached,
    }),
  ];
}
