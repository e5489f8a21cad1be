// Reads which release each node runs, and which one its host would start.
import { describeReason, Failure } from '../../cli/failure.ts';
import { clusterClient } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import type { Member } from '../../procedures/cluster.ts';
import { readCluster, readDamage, readSettled } from '../../procedures/cluster-state.ts';
import { hasOwnDrain } from '../../procedures/restart/drain.ts';
import { readTurns } from '../../procedures/restart/turn.ts';
import { hasEnded } from '../../procedures/upgrade/order.ts';
import {
  hasRelease,
  type UpgradeState,
  type UpgradingNode,
  type Versions,
} from '../../procedures/upgrade/state.ts';
import { readDefects, readReleaseHost, readStartErrors } from './releases.ts';

export async function readVersions(connection: Connection): Promise<Versions> {
  const [cluster, { cluster_version: version }] = await Promise.all([
    readCluster(connection),
    clusterClient(connection).get<'getUpgradeStatus'>('/upgrade/status'),
  ]);
  if (version === null) throw new Failure('check-failed', 'The cluster is not initialized');
  const nodes = await Promise.all(cluster.members.map((member) => readNode(connection, member)));
  return { cluster, version, nodes, hasPods: connection.statefulSet !== undefined };
}

/** The member list lags: a node that has just started may still be suspect, and one that has just ended still alive. */
export function readSettledVersions(connection: Connection): Promise<Versions> {
  return readSettled(
    () => readVersions(connection),
    ({ nodes }) => nodes.every((node) => (node.state === 'alive') !== hasEnded(node)),
  );
}

/** `chooseRelease` names the release that the nodes are to get. Its files and the disks are read only once. */
export async function observeUpgrade(
  connection: Connection,
  chooseRelease: (versions: Versions) => string,
  earlier: UpgradeState | undefined,
): Promise<UpgradeState> {
  const versions = await readSettledVersions(connection);
  if (earlier) return { ...earlier, ...versions };
  const release = chooseRelease(versions);
  const old = versions.nodes.filter((node) => !hasRelease(node, release));
  const { environment } = connection;
  const listHosts = (nodes: readonly UpgradingNode[]) =>
    nodes.flatMap(({ id, host }) => (host ? { node: id, environment } : []));
  const isUpgrade = release !== versions.version;
  const ids = old.map(({ id }) => id);
  const [defects, oldDefects, startErrors, damage, turns] = await Promise.all([
    readDefects(listHosts(old), release),
    isUpgrade ? readDefects(listHosts(versions.nodes), versions.version) : [],
    isUpgrade ? readStartErrors(listHosts(old), release) : [],
    readDamage(connection, ids),
    readTurns(connection, ids, { keepsRelease: false }),
  ]);
  const withoutOldRelease = oldDefects.map(({ node }) => node);
  return { ...versions, defects, damage, turns, startErrors, withoutOldRelease };
}

async function readNode(connection: Connection, member: Member): Promise<UpgradingNode> {
  const { id, state, isDrained } = member;
  const [drain, host, isOwn] = await Promise.all([
    state === 'alive' ? readDrain(connection, id) : undefined,
    connection.statefulSet
      ? null
      : readReleaseHost({ node: id, environment: connection.environment }),
    isDrained && hasOwnDrain(connection, id),
  ]);
  return {
    ...member,
    hasOwnDrain: isOwn,
    isCoordinator: drain?.coordinator ?? false,
    primaries: drain?.primaries_remaining ?? 0,
    host,
  };
}

/** It only decides the order of the nodes, so one that has just stopped need not answer. */
async function readDrain(connection: Connection, node: string) {
  const status = await clusterClient(connection)
    .get<'getDrainStatus'>(`/nodes/${node}/drain/status`)
    .catch(describeReason);
  return typeof status === 'string' ? undefined : status;
}
