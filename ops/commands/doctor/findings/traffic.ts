// What Engram adds to the findings about traffic: its probes, its gossip, and the way from the operator to a node.
import {
  checkTraffic,
  type Finding,
  type Pair,
  type Protocol,
  reportRule,
  withPort,
} from '../../../../host/index.ts';
import { ports } from '../../../client/ports.ts';
import type { Facts } from '../facts.ts';
import { list, on } from './finding.ts';
import { isInMaintenance, isStarting, missedBy } from './situation.ts';
import type { NodeView } from './view.ts';

/** A replica that is this far behind shows that a limit on its traffic hurts. */
const lagSeconds = 1;

/** Finds where packets are lost. `explained` has the nodes with a known cause that would also keep packets from them. */
export function trafficFindings(
  views: readonly NodeView[],
  facts: Facts,
  explained: ReadonlySet<string>,
): readonly Finding[] {
  return checkTraffic(views, {
    isExcused: ({ node }) =>
      explained.has(node.id) || isInMaintenance(node, facts) || isStarting(node),
    showProbe,
    lagging: facts.cluster.lag
      .filter(({ seconds }) => seconds > lagSeconds)
      .map(({ node }) => node),
    findOtherRule: (view) => findShutOutOperator(view) ?? findLostGossip(view, facts),
  });
}

/**
 * Returns the command that repeats a failed probe by hand. If only large packets are lost, it sends a large request.
 */
function showProbe({ from, to, link }: Pair<NodeView>, protocol: Protocol): string {
  const { address, port, swimPort = ports.swim } = link;
  if (protocol === 'udp') return on(from, 'sudo', 'engram', 'ping', withPort(address, swimPort));
  const url = `${new URL(to.node.url).protocol}//${withPort(address, port)}/health`;
  const curl = ['curl', '-ksS', '--max-time', 5, url];
  if (link.tcp !== 'small-only') return on(from, ...curl);
  return `printf 'X-Padding: %09000d' 0 | ${on(from, ...curl, '-H', '@-')}`;
}

/** Reports a rule that drops only real gossip. The pings of `doctor` pass it, because they come from another port. */
function findLostGossip(view: NodeView, facts: Facts): Finding | undefined {
  const by = missedBy(view.node, facts);
  const block = view.network?.blocks?.find(
    ({ kind, peer, isCertain }) => isCertain && kind === 'gossip' && by.includes(peer ?? ''),
  );
  if (block === undefined || !view.responds) return undefined;
  return reportRule(view, block, [`It is a member, but cannot be reached by ${list(by)}`]);
}

/** Reports a node that the other nodes can reach, while the operator cannot. */
function findShutOutOperator(view: NodeView): Finding | undefined {
  const { node, network, responds } = view;
  const { failure, certificate } = node.api;
  // The same rule may keep the host from reaching its own node.
  const isUp = responds || network?.listeners.some(({ isOwn }) => isOwn);
  const block = network?.blocks?.find(({ peer, isCertain }) => peer === null && isCertain);
  if (failure?.kind !== 'silent' || certificate !== null || !isUp || !block) return undefined;
  const state = responds ? 'answers on its host, but not' : 'listens, but does not answer';
  return reportRule(view, block, [`It ${state} at ${node.url}: ${failure.text}`]);
}
