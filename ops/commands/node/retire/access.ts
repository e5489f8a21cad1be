// Observes and carries out the departure of a node, on hosts and on pods.
import { describeReason } from '../../../cli/failure.ts';
import { clusterClient } from '../../../client/cluster-client.ts';
import type { Connection } from '../../../client/connection.ts';
import { readDataOwner } from '../../../client/host-data.ts';
import type { Host } from '../../../client/host-file.ts';
import type { StatefulSet } from '../../../client/kubernetes/stateful-set.ts';
import { remoteOn } from '../../../client/ssh.ts';
import { areOthersAlive, type Cluster, findMember, listIds } from '../../../procedures/cluster.ts';
import { readCluster, readSettled, type Within } from '../../../procedures/cluster-state.ts';
import type { Departure, LeavingHost, RemovalTask } from '../../../procedures/nodes/removal.ts';
import { editSeeds, listSeedsOf, readSeedLists } from '../seeds.ts';
import { decommission, forget, removePod } from './leave.ts';
import { findListing, unlistNode } from './lists.ts';

export type Leaving = {
  readonly connection: Connection;
  readonly node: string;
  readonly within: Within;
};

/** Gives the others time to notice that the node has stopped. */
export function readClusterWithout({ connection, node }: Leaving): Promise<Cluster> {
  return readSettled(
    () => readCluster(connection, node),
    (cluster) => areOthersAlive(cluster, node) && findMember(cluster, node)?.state !== 'alive',
  );
}

export async function observeDeparture(
  { connection, node }: Leaving,
  cluster: Cluster,
): Promise<Departure> {
  const { statefulSet, environment } = connection;
  const [state, lists, host, pods] = await Promise.all([
    readDecommission(connection, node),
    readSeedLists(connection, cluster, node),
    statefulSet ? null : readLeavingHost({ node, environment }),
    statefulSet ? readPods(statefulSet, node) : null,
  ]);
  // The decommission may have ended after the members were read.
  const hasJustLeft = state === 'ended' && findMember(cluster, node) !== undefined;
  return {
    cluster: hasJustLeft ? await readCluster(connection, node) : cluster,
    decommission: state,
    host,
    seededBy: lists.filter((list) => listSeedsOf(list, node).length > 0).map((list) => list.node),
    listedIn: statefulSet ? null : findListing(node),
    pods,
  };
}

export async function listOthersLeaving(
  { connection, node }: Leaving,
  cluster: Cluster,
): Promise<readonly string[]> {
  const others = listIds(cluster).filter((id) => id !== node);
  const states = await Promise.all(others.map((id) => readDecommission(connection, id, node)));
  return others.filter((_, at) => states[at] === 'open');
}

/** The cluster answers with an error for a name that it does not know. */
async function readDecommission(
  connection: Connection,
  node: string,
  avoid = node,
): Promise<Departure['decommission']> {
  const record = await clusterClient(connection, avoid)
    .get<'getDecommission'>(`/nodes/${node}/decommission`)
    .catch(describeReason);
  if (typeof record === 'string' || record.state === 'none') return 'none';
  return record.finished_at === null ? 'open' : 'ended';
}

async function readLeavingHost(host: Host): Promise<LeavingHost | null> {
  const script = 'systemctl is-active engram; systemctl is-enabled engram; true';
  const { code, out } = await remoteOn(host.node, host.environment).run(script);
  if (code !== 0) return null;
  return { mayRun: /^(active|activating|enabled)$/m.test(out), ...(await readDataOwner(host)) };
}

async function readPods(set: StatefulSet, node: string): Promise<Departure['pods']> {
  const [{ spec }, pods] = await Promise.all([set.definition(), set.pods()]);
  const exists = pods.some(({ metadata }) => metadata.name === node);
  return { set: set.name, replicas: spec.replicas, exists };
}

export async function actOnLeaving(leaving: Leaving, task: RemovalTask): Promise<unknown> {
  const { connection, node, within } = leaving;
  switch (task.kind) {
    case 'decommission':
      return await decommission(connection, node, within);
    case 'forget':
      return await forget(connection, node, within);
    case 'scale-down':
      return await removePod(connection, node, task.replicas, within);
    case 'disable':
      return await remoteOn(node, connection.environment).runOrThrow(
        'sudo systemctl disable --no-reload --now engram',
        'did not disable its service',
      );
    case 'unlist':
      return await unlist(leaving);
  }
}

/** A seed that never answers delays every start. */
async function unlist({ connection, node }: Leaving): Promise<void> {
  const lists = await readSeedLists(connection, await readCluster(connection, node), node);
  for (const list of lists)
    for (const remove of listSeedsOf(list, node)) await editSeeds(connection, list, { remove });
  unlistNode(
    node,
    lists.map((list) => list.node),
  );
}
