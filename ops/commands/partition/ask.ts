// Asks every node how it sees the network, including a node that has become a cluster of its own.
import { describeReason, Failure } from '../../cli/failure.ts';
import type { Connection } from '../../client/connection.ts';
import { get } from '../../client/node-api.ts';
import { findStatus } from '../../client/request-failure.ts';
import type { Target } from '../../client/targets.ts';
import type { NodeView } from './overview.ts';

export type AskedNode = NodeView & Target;

/** The connection must see other clusters. Throws if it leads only to those, as a wrong CLUSTER_NODES would. */
export async function askNodes(connection: Connection): Promise<readonly AskedNode[]> {
  const views = await Promise.all((await connection.targets()).map(askNode));
  const ids = [...new Set(views.flatMap(({ roster }) => roster?.cluster_id ?? []))];
  const { clusterId: pinnedId } = connection;
  if (pinnedId === undefined || ids.length === 0 || ids.includes(pinnedId)) return views;
  throw new Failure(
    'could-not',
    `No node of your cluster answers: ENGRAM_CLUSTER_ID is ${pinnedId}`,
    {
      details: views.flatMap(({ node, roster }) =>
        roster?.cluster_id ? `${node} is in cluster ${roster.cluster_id}` : [],
      ),
      hint: 'see `engram-ops config show`',
    },
  );
}

async function askNode({ node, url }: Target): Promise<AskedNode> {
  try {
    const status = await get(url, '/api/v1/cluster/partition/status');
    return { node, url, status, roster: await get(url, '/api/v1/cluster/members') };
  } catch (error) {
    return { node, url, status: describeReason(error), refusal: findStatus(error) };
  }
}
