// Observes and carries out the addition of a node, on hosts and on pods.
import { installRecorder } from '../../../../host/index.ts';
import { replicationCheck } from '../../../checks/health/checks.ts';
import { Failure } from '../../../cli/failure.ts';
import { clusterClient, waitFor } from '../../../client/cluster-client.ts';
import type { Connection } from '../../../client/connection.ts';
import type { StatefulSet } from '../../../client/kubernetes/stateful-set.ts';
import { logCommand } from '../../../client/log-command.ts';
import { get } from '../../../client/node-api.ts';
import { reachRecorders } from '../../../client/recorder.ts';
import { remoteOn } from '../../../client/ssh.ts';
import { type Cluster, findMember } from '../../../procedures/cluster.ts';
import { readCluster, readProblems, type Within } from '../../../procedures/cluster-state.ts';
import type {
  AdditionOutcome,
  AdditionRequest,
  AdditionState,
  AdditionTask,
} from '../../../procedures/nodes/addition.ts';
import type { Run } from '../../../procedures/rules.ts';
import { note } from '../../../procedures/terminal.ts';
import { editSeeds, findMissingSeed, readSeedLists, type SeedList } from '../seeds.ts';
import { composeConfiguration, listUnfitness, readIntent, writeIntent } from './newcomer.ts';

export type Addition = AdditionRequest & {
  readonly connection: Connection;
  readonly within: Within;
};

export async function observeAddition(
  addition: Addition,
  cluster: Cluster,
): Promise<AdditionState> {
  const { connection, node, replaces } = addition;
  const isNew = findMember(cluster, node) === undefined;
  // With fewer than three nodes, copies are missing until a node is added.
  const ignored = cluster.members.length < 3 ? replicationCheck : undefined;
  const [problems, found] = await Promise.all([
    isNew && replaces === undefined ? readProblems(connection, ignored) : [],
    connection.statefulSet
      ? observePod(connection.statefulSet, node)
      : observeHost(addition, cluster, isNew),
  ]);
  return { cluster, problems, ...found };
}

async function observePod(set: StatefulSet, node: string) {
  const [{ spec }, pods, claims] = await Promise.all([set.definition(), set.pods(), set.claims()]);
  const isRunning = pods.some(({ metadata }) => metadata.name === node);
  const claim = `data-${node}`;
  const unfitness =
    !isRunning && claims.includes(claim)
      ? [`the claim ${claim} is left from an earlier pod: delete it first`]
      : [];
  const newcomer = { isRunning, unfitness, replaces: null, unseeded: [] };
  return { newcomer, nextPod: `${set.name}-${spec.replicas}` };
}

async function observeHost(addition: Addition, cluster: Cluster, isNew: boolean) {
  const { connection, node } = addition;
  const { environment } = connection;
  const [lists, service, intent] = await Promise.all([
    readSeedLists(connection, cluster, node),
    remoteOn(node, environment).run('systemctl is-active --quiet engram'),
    readIntent({ node, environment }),
  ]);
  const isRunning = service.code === 0;
  const examination = { ...addition, cluster, pattern: choosePattern(lists), isRunning, intent };
  const unfitness = isNew ? await listUnfitness(examination) : [];
  const unseeded = listUnseeded(lists, node);
  return { newcomer: { isRunning, unfitness, replaces: intent.replaces, unseeded }, nextPod: null };
}

function choosePattern([first]: readonly SeedList[]): SeedList {
  if (first === undefined) throw new Failure('could-not', 'The cluster has no other member');
  return first;
}

export function listUnseeded(lists: readonly SeedList[], node: string): readonly string[] {
  return lists.filter((list) => findMissingSeed(list, node)).map((list) => list.node);
}

export async function measureAddition({ connection, node }: Addition): Promise<AdditionOutcome> {
  const cluster = await readCluster(connection, node);
  const [lists, held] = await Promise.all([
    readSeedLists(connection, cluster, node),
    clusterClient(connection, node).get<'getNode'>(`/nodes/${node}`),
  ]);
  const primaries = held.primary_spaces.length;
  const share = { copies: primaries + held.replica_spaces.length, primaries };
  return { cluster, unseeded: listUnseeded(lists, node), share };
}

export function actOnNewcomer(
  addition: Addition,
  { kind }: AdditionTask,
  { state: { cluster }, tell }: Run<AdditionState>,
): Promise<void> {
  switch (kind) {
    case 'admit':
      return admit(addition);
    case 'start-new':
      return start(addition, cluster);
    case 'await-member':
      return awaitMember(addition).then(() =>
        tell(`${addition.node} is a member, and every node sees it alive`),
      );
    case 'rebalance':
      return rebalance(addition);
    case 'add-seed':
      return addSeed(addition, cluster);
    case 'install-recorder':
      return addRecorder(addition);
  }
}

async function admit({ connection, node }: Addition): Promise<void> {
  await clusterClient(connection, node).send<'admitNode'>('POST', `/nodes/${node}/admit`);
}

async function start({ connection, node, replaces }: Addition, cluster: Cluster): Promise<void> {
  const { statefulSet, environment } = connection;
  if (statefulSet) return await statefulSet.scale(Number(node.split('-').at(-1)) + 1);
  const pattern = choosePattern(await readSeedLists(connection, cluster, node));
  await writeIntent({ node, environment }, { clusterId: cluster.id, replaces: replaces ?? null });
  const remote = remoteOn(node, environment);
  await remote.writeConfig(composeConfiguration(pattern, node));
  await remote.runOrThrow(
    'sudo systemctl enable --no-reload --now engram',
    'did not start its service',
  );
}

/** Every node has to see the new one alive, and count its vote. */
async function awaitMember({ connection, node, within }: Addition): Promise<void> {
  const sees = async (url: string): Promise<boolean> => {
    const { nodes: voters } = await get(url, '/api/v1/cluster/upgrade/status');
    return voters.some(({ id, state }) => id === node && state === 'alive');
  };
  let blind: readonly string[] = [];
  const isSeen = async (): Promise<boolean> => {
    const { members } = await clusterClient(connection, node).get<'getMembers'>('/members');
    const alive = members.filter(({ state }) => state === 'alive');
    const seeing = await Promise.all(alive.map((member) => sees(member.http_address)));
    blind = alive.filter((_, at) => !seeing[at]).map(({ id }) => id);
    return blind.length === 0 && alive.some(({ id }) => id === node);
  };
  await waitFor(
    isSeen,
    within.ms,
    () =>
      `${node} was started (log: \`${logCommand(node, 20)}\`), but ${blind.join(', ') || 'the cluster'} did not see it as an alive voter within ${within.words}`,
  );
}

async function rebalance({ connection, node, within }: Addition): Promise<void> {
  const client = clusterClient(connection, node);
  const { rebalance_id: id } = await client.send<'rebalance'>('POST', '/rebalance');
  if (id === null) return;
  const readStatus = () => client.get<'getRebalanceStatus'>('/rebalance/status');
  const isOver = async (): Promise<boolean> => {
    const { rebalance_id, state } = await readStatus();
    return rebalance_id !== id || state === 'complete' || state === 'failed';
  };
  await waitFor(
    isOver,
    within.ms,
    () =>
      `${node} is a member, but the rebalance ${id} did not finish within ${within.words} (\`engram-ops rebalance status\`)`,
  );
  const { rebalance_id, state, recent_failures } = await readStatus();
  if (rebalance_id !== id || state !== 'failed') return;
  throw new Failure('check-failed', `${recent_failures.length} moves of ${id} failed`, {
    details: recent_failures.map((move) => `${move.space_id}: ${move.reason}`),
    hint: 'fix these causes, then run `engram-ops rebalance retry`; no data is at risk',
  });
}

async function addSeed({ connection, node }: Addition, cluster: Cluster): Promise<void> {
  for (const list of await readSeedLists(connection, cluster, node)) {
    const add = findMissingSeed(list, node);
    if (add !== undefined) await editSeeds(connection, list, { add });
  }
}

async function addRecorder({ connection, node }: Addition): Promise<void> {
  const { failure } = await installRecorder(reachRecorders([node], connection.environment));
  if (failure) note(`no recorder on ${failure.message}; run \`engram-ops changes install\``);
}
