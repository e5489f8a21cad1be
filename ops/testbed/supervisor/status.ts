// The state of every node, as the supervisor knows it.

import { kindOf, visiblePid } from '../../../lab/index.ts';
import { get } from '../../client/node-api.ts';
import type { Member } from '../../client/targets.ts';
import type { Cluster } from '../nodes/cluster.ts';
import type { NodeHost } from '../nodes/node-host.ts';
import type { ClusterStatus, NodeStatus } from './control-contract.ts';

/** All nodes. With `members`, also queries the member list of each serving node. */
export async function describeCluster(cluster: Cluster, members: boolean): Promise<ClusterStatus> {
  const nodes = await Promise.all(
    cluster.hosts.map((host) => describeNode(cluster, host, members)),
  );
  return { record: cluster.record, nodes };
}

async function describeNode(
  cluster: Cluster,
  host: NodeHost,
  members: boolean,
): Promise<NodeStatus> {
  const { pid: inner, ...state } = host.state;
  const url = cluster.record.hosts.find(({ id }) => id === host.id)?.url ?? '';
  const pid = inner === undefined ? undefined : operatorPid(cluster, host, inner);
  return {
    ...state,
    url,
    ...(pid === undefined ? {} : { pid }),
    ...(members && state.state === 'serving' ? { members: await membersOf(url) } : {}),
  };
}

/** Translates a pid on the node's host to the operator's environment. */
function operatorPid(cluster: Cluster, host: NodeHost, inner: number): number | undefined {
  if (!kindOf(cluster.record).isIsolated) return inner;
  return host.launcherPid === undefined ? undefined : visiblePid(host.launcherPid, inner, 'own');
}

async function membersOf(url: string): Promise<readonly Member[]> {
  return get(url, '/api/v1/cluster/members').then(
    ({ members }) => members,
    () => [],
  );
}
