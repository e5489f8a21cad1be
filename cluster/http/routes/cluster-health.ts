/** The route that reports members, partition, placement and replication in one response. */

import { endpoints, type ResponseOf } from '../../contract.ts';
import { clusterEpochText } from '../../model/cluster-epoch.ts';
import { withUnheard } from '../../node/membership/roster.ts';
import type { NodeParts } from '../../node/parts.ts';
import { loadPerNode } from '../../node/placement/node-view.ts';
import { type ViewParts, viewCluster } from '../../node/reports/cluster-view.ts';
import { type Route, route } from '../route.ts';

type Parts = ViewParts & Pick<NodeParts, 'condition' | 'config' | 'fence' | 'locator' | 'routing'>;

export function clusterHealthRoute(parts: Parts): Route {
  return route(endpoints.getClusterHealthUpstream, () => health(parts));
}

async function health(
  parts: Parts,
): Promise<{ readonly body: ResponseOf<'getClusterHealthUpstream'> }> {
  const { peers, condition, config, fence } = parts;
  const { spaces, report } = await viewCluster(parts);
  const reach = condition.partition();
  const others = withUnheard(peers.members(), condition.voters()).filter(({ local }) => !local);
  const inState = (wanted: string): number => others.filter(({ state }) => state === wanted).length;
  const replicas = report.nodes.flatMap(({ groups }) =>
    groups
      .filter(({ id, role }) => role === 'primary' && spaces.some((space) => space.id === id))
      .flatMap(({ id, commit, peers: copies }) =>
        copies.map(({ node, matched }) => ({
          space: id,
          replica: node,
          local_sequence: commit,
          replicated_sequence: matched,
          lag: Math.max(0, commit - matched),
        })),
      ),
  );
  return {
    body: {
      node_id: config.nodeId,
      stats: {
        alive: inState('alive'),
        suspect: inState('suspect'),
        dead: inState('dead'),
        left: inState('left'),
        total: others.length,
      },
      partition: {
        state: reach.state,
        reachable_nodes: reach.reachable,
        total_nodes: reach.total,
      },
      epoch: {
        number: fence.own.number,
        recovery: fence.own.recovery === '' ? null : fence.own.recovery,
        refused: fence.refusal(),
        foreign: fence.foreign().map((node) => ({ ...node, epoch: clusterEpochText(node.epoch) })),
      },
      assignments: {
        cached_spaces: spaces.length,
        per_node: loadPerNode(peers.alive(), spaces).map(({ node, primarySpaces }) => ({
          node_id: node,
          primary_spaces: primarySpaces.length,
        })),
      },
      replication: spaces.length === 0 ? null : { replicas },
      router: router(parts),
    },
  };
}

function router({ routing, locator }: Parts): ResponseOf<'getClusterHealthUpstream'>['router'] {
  const open = locator.troubled;
  return {
    requests_total: routing.requests.reduce((sum, { count }) => sum + count, 0),
    retries_total: [...routing.retries.values()].reduce((sum, count) => sum + count, 0),
    replica_fallback_total: routing.fallbacks,
    open_breakers: open.length,
    breakers: open.map((space) => ({ space, state: 'open' })),
  };
}
