// The connection to a test cluster, whose supervisor knows the nodes.

import { Delegated, Failure } from '../cli/failure.ts';
import {
  type Connection,
  type ConnectOptions,
  requireNode,
  type ServingNodes,
  type TestCluster,
} from '../client/connection.ts';
import { namedTargets, type Target, votersSeenBy } from '../client/targets.ts';
import {
  allClusters,
  clusterFiles,
  getStatus,
  hostPrefix,
  installationOf,
  isInside,
  reexecInSandbox,
  runInSandbox,
  type SelectedCluster,
  selectCluster,
} from '../testbed/index.ts';

const nameOrStartOne =
  'name one of your nodes, such as `CLUSTER_NODES=node-1`, or start a test cluster with `engram-ops cluster up`';

/** Outside the cluster's sandbox, runs the whole command again inside it, and throws its exit code as `Delegated`. */
export async function connectToTestCluster({
  cluster,
  nodes,
}: ConnectOptions): Promise<Connection> {
  const selected = selectCluster(cluster, nameOrStartOne);
  const exitCode = await reexecInSandbox(selected);
  if (exitCode !== undefined) throw new Delegated(exitCode);
  const { record, folder } = selected;
  const locate = async () =>
    nodes === undefined ? await ownNodes(selected) : namedTargets(nodes, record.hosts);
  return {
    locate,
    targets: locate,
    serving: () => servingNodes(selected, nodes),
    all: async () => record.hosts,
    requireNode: (id) => requireNode(record, id).id,
    environment: { ...process.env, ...installationOf(record).environment(record, folder) },
    testCluster: {
      isolation: record.isolation,
      hosts: record.hosts,
      hasKeys: record.apiKey !== undefined,
      monitoring: record.monitoring,
      controlSocket: clusterFiles(folder).socket,
      run: (args, node) =>
        runInSandbox(selected, node === undefined ? args : [...hostPrefix(folder, node), ...args]),
    },
  };
}

export function hasTestCluster(): boolean {
  return allClusters().length > 0;
}

/** The monitoring with this Alertmanager, if it is that of the test cluster in which this command runs. */
export function ownMonitoring(alertmanager: string): TestCluster['monitoring'] {
  return allClusters().find(
    ({ record }) => record.monitoring?.alertmanager === alertmanager && isInside(record),
  )?.record.monitoring;
}

async function servingNodes(
  selected: SelectedCluster,
  nodes: string | undefined,
): Promise<ServingNodes> {
  const { name, hosts } = selected.record;
  const named = nodes === undefined ? undefined : namedTargets(nodes, hosts);
  const serving = (await getStatus(selected, false)).nodes.filter(
    ({ state }) => state === 'serving',
  );
  const [first, ...others] = serving.filter(
    ({ url }) => named?.some((one) => one.url === url) ?? true,
  );
  if (first !== undefined) return [first, ...others];
  if (named === undefined || serving.length === 0)
    throw new Failure('could-not', `No node of \`${name}\` is serving`, {
      hint: `start one with \`engram-ops node start ${hosts[0]?.id}\``,
    });
  const names = named.map(({ node }) => `\`${node}\``).join(', ');
  throw new Failure('could-not', `None of the named nodes is serving: ${names}`);
}

/**
 * The test cluster's hosts with a running node, and those whose node should run, because it counts for the majority.
 * Hosts whose node was never started, decommissioned or forgotten are not part of the cluster.
 */
async function ownNodes(selected: SelectedCluster): Promise<readonly Target[]> {
  const { nodes } = await getStatus(selected, false);
  const serving = nodes.filter(({ state }) => state === 'serving');
  const voters = new Set((await Promise.all(serving.map(({ url }) => votersSeenBy(url)))).flat());
  const all = selected.record.hosts.map(({ id, url }) => ({ node: id, url }));
  const own = all.filter(({ node }) => voters.has(node) || serving.some(({ id }) => id === node));
  // If no node reports the members, all hosts are queried, so that the command reports them as unreachable.
  return own.length === 0 ? all : own;
}
