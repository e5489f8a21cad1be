// The one way in which commands reach a cluster.

import { Failure } from '../cli/failure.ts';
import { createClusterGuard } from '../client/cluster-guard.ts';
import {
  type Connection,
  type ConnectOptions,
  namesRealCluster,
  type ServingNode,
} from '../client/connection.ts';
import { setGuard } from '../client/http.ts';
import {
  membersOf,
  namedTargets,
  refuseForeign,
  type Target,
  wholeCluster,
} from '../client/targets.ts';

/** The test machinery is loaded only if the options name no real cluster. */
export async function connect(options: ConnectOptions): Promise<Connection> {
  if (!namesRealCluster(options))
    return await (await import('./test-cluster.ts')).connectToTestCluster(options);
  const name = process.env['ENGRAM_STATEFULSET'];
  const { CLUSTER_NODES: configured, ENGRAM_CLUSTER_ID: pinned } = process.env;
  const clusterId = pinned && (!configured || options.nodes === configured) ? pinned : undefined;
  setGuard(clusterId && !options.seesOtherClusters ? createClusterGuard(clusterId) : undefined);
  const connection = name
    ? await connectToPods(name, options.nodes)
    : connectToNodes(options.nodes);
  return { ...connection, clusterId };
}

/** A pod's address changes with every restart, so it is looked up each time. */
async function connectToPods(name: string, nodes: string): Promise<Connection> {
  const statefulSet = new (await import('../client/kubernetes/stateful-set.ts')).StatefulSet(name);
  const pods = await statefulSet.targets();
  if (nodes === process.env['CLUSTER_NODES'] && pods.length > 0) {
    const locate = async () => await wholeCluster(await statefulSet.targets());
    return { ...connectionOf(pods, locate), statefulSet };
  }
  const named = namedTargets(nodes).map((one) => pods.find(({ node }) => node === one.node) ?? one);
  return { ...connectionOf(named, () => Promise.resolve(named)), statefulSet };
}

/** The members are read from the cluster, so naming one node is enough. */
function connectToNodes(nodes: string): Connection {
  const named = namedTargets(nodes);
  let located: Promise<readonly Target[]> | undefined;
  // `--nodes` selects the nodes to query. CLUSTER_NODES only locates the cluster, which then reports its members.
  const locate = async (): Promise<readonly Target[]> => {
    if (nodes !== process.env['CLUSTER_NODES']) return named;
    located ??= wholeCluster(named);
    return await located;
  };
  return connectionOf(named, locate);
}

function connectionOf(named: readonly Target[], locate: Connection['locate']): Connection {
  return {
    locate,
    targets: async (reach) => {
      if (reach === 'named') return named;
      const located = await locate();
      await refuseForeign(located);
      return located;
    },
    serving: async () => {
      const members = await membersOf(await locate());
      const [first, ...others] = members.filter(({ state }) => state === 'alive').map(toNode);
      if (first !== undefined) return [first, ...others];
      throw new Failure('could-not', 'The cluster has no member that is alive');
    },
    all: async () => (await membersOf(await locate())).map(toNode),
    requireNode: (id) => {
      // The id becomes part of a URL path. The cluster itself checks whether the node exists.
      if (/^[a-z0-9](?:[a-z0-9.-]{0,61}[a-z0-9])?$/.test(id)) return id;
      throw new Failure('usage', `Unexpected node \`${id}\`, expected the id of a node`, {
        hint: 'such as `node-1`; `engram-ops health` shows the ids',
      });
    },
    environment: process.env,
  };
}

function toNode({ id, url }: ServingNode): ServingNode {
  return { id, url };
}
