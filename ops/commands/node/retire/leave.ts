// The two ways in which a node leaves the cluster: it hands over its copies, or the others forget it.
import { describeReason, Failure, Refusal } from '../../../cli/failure.ts';
import { waitUntil } from '../../../cli/wait.ts';
import { clusterClient, waitFor } from '../../../client/cluster-client.ts';
import type { Connection } from '../../../client/connection.ts';
import type { StatefulSet } from '../../../client/kubernetes/stateful-set.ts';
import { retryConflicts } from '../../../client/retry-conflicts.ts';
import { requireOthersAlive, type Within } from '../../../procedures/cluster-state.ts';
import { awaitDecommission } from '../membership.ts';
import { listOthers } from './lists.ts';

/** `gone`: it no longer counts toward the majority. */
export type Standing = 'serving' | 'leaving' | 'down' | 'gone';

/** The others need this long to notice that a node has stopped. */
const noticeMs = 20_000;

export async function readStanding(connection: Connection, node: string): Promise<Standing> {
  const client = clusterClient(connection, node);
  const { members } = await client.get<'getPartitionStatus'>('/partition/status');
  const member = members.find(({ id }) => id === node);
  if (member === undefined) return 'gone';
  const { state } = await client.get<'getDecommission'>(`/nodes/${node}/decommission`);
  if (!['none', 'cancelled', 'complete', 'failed'].includes(state)) return 'leaving';
  return member.state === 'alive' ? 'serving' : 'down';
}

/** A name that no node has ever had is a typing mistake, and the host of that name must be left alone. */
export async function requireKnown(
  connection: Connection,
  node: string,
  isMarked: boolean,
): Promise<void> {
  const client = clusterClient(connection, node);
  const record = await client
    .get<'getDecommission'>(`/nodes/${node}/decommission`)
    .catch(describeReason);
  if (isMarked || (typeof record !== 'string' && record.state !== 'none')) return;
  throw new Refusal(`refused: ${node} is not a node of this cluster`, {
    hint: '`engram-ops node list` shows the names',
  });
}

export async function requireEnoughNodes(connection: Connection, node: string): Promise<void> {
  const { factor } = await clusterClient(connection, node).get<'getReplicationStatus'>(
    '/replication/status',
  );
  const left = (await listOthers(connection, node)).length;
  if (left > factor) return;
  throw new Refusal(
    `refused: too few nodes would remain: each space has ${factor + 1} copies, and ${left} nodes would be left`,
    {
      hint: 'add a node first; a dead one can be replaced with `engram-ops node replace`',
    },
  );
}

export async function requireDead(connection: Connection, node: string): Promise<void> {
  const isDead = async () => !(await requireOthersAlive(connection, node));
  if (await waitUntil(isDead, { timeoutMs: noticeMs, intervalMs: 1_000 })) return;
  throw new Refusal(`refused: ${node} is alive`, {
    hint: `a running node can hand over its copies: \`engram-ops node remove ${node}\``,
  });
}

/** Begins the decommission, or joins the one that is under way, and waits until the node has left. */
export async function decommission(
  connection: Connection,
  node: string,
  within: Within,
): Promise<void> {
  const client = clusterClient(connection, node);
  const begun = await client
    .send<'decommissionNode'>('POST', `/nodes/${node}/decommission`)
    .catch(async (error: unknown) => {
      // The decommission that was under way may have ended since the plan was made.
      if ((await readStanding(connection, node)) !== 'gone') throw error;
    });
  if (begun === undefined) return;
  const { decommission_id } = begun;
  const wait = { ms: within.ms, text: within.words };
  const { state } = await awaitDecommission(client, { id: node, decommission_id, within: wait });
  if (state !== 'complete')
    throw new Failure('check-failed', `The removal of ${node} has ended as ${state}`);
}

/** Creates the node's copies on the others first, because until then its disk may hold the only second copy. */
export async function forget(connection: Connection, node: string, within: Within): Promise<void> {
  const client = clusterClient(connection, node);
  let waiting: readonly string[] = [];
  const isIndependent = async (): Promise<boolean> => {
    const { spaces } = await client.get<'getSpaces'>('/spaces');
    const { under_replicated } = await client.get<'getReplicationStatus'>('/replication/status');
    const held = spaces.filter((space) => [space.primary_node, ...space.replicas].includes(node));
    waiting = [...new Set([...held.map(({ id }) => id), ...under_replicated])];
    return waiting.length === 0;
  };
  await retryConflicts(
    () => client.send<'repairReplication'>('POST', '/replication/repair'),
    noticeMs,
  );
  await waitFor(
    isIndependent,
    within.ms,
    () =>
      `${waiting.join(', ')} still lacked a copy after ${within.words}, so ${node} was not forgotten`,
  );
  await retryConflicts(() => client.send<'forgetNode'>('POST', `/nodes/${node}/forget`), noticeMs);
}

/** A StatefulSet can lose only the pod with the highest number. Returns the number of pods without it. */
export async function requireLastPod(statefulSet: StatefulSet, node: string): Promise<number> {
  const { replicas } = (await statefulSet.definition()).spec;
  const count = [replicas - 1, replicas].find((number) => node === `${statefulSet.name}-${number}`);
  if (count !== undefined) return count;
  throw new Refusal(
    `refused: only the last pod can be removed, which is ${statefulSet.name}-${replicas - 1}`,
  );
}

/** Kubernetes starts a node again when it has left. It may then be a member once more, without copies. */
export async function removePod(
  connection: Connection,
  statefulSet: StatefulSet,
  node: string,
  within: Within,
): Promise<void> {
  await statefulSet.scale(await requireLastPod(statefulSet, node));
  const isStopped = async (): Promise<boolean> => {
    const exists = (await statefulSet.pods()).some(({ metadata }) => metadata.name === node);
    return !exists && (await readStanding(connection, node)) !== 'serving';
  };
  await waitFor(isStopped, within.ms, () => `The pod ${node} had not ended within ${within.words}`);
  if ((await readStanding(connection, node)) !== 'gone') await forget(connection, node, within);
}
