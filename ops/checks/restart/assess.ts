// Decides whether a node may be stopped now. Unknown is not "down".

import { readValues } from '../../../host/index.ts';
import { describeReason, Refusal } from '../../cli/failure.ts';
import { waitUntil } from '../../cli/wait.ts';
import type { Connection } from '../../client/connection.ts';
import type { Host } from '../../client/host-file.ts';
import type { StatefulSet } from '../../client/kubernetes/stateful-set.ts';
import { listNodes, readValidConfig } from '../../client/maintenance/nodes.ts';
import { type DuringOption, isBlocking, readMarks } from '../../client/maintenance/store.ts';
import { isMajority, listLosses } from './majority.ts';
import { readService } from './service.ts';
import {
  findAlive,
  hasExpiredCertificate,
  lookAtCluster,
  readGroups,
  selectMajority,
  type View,
  type ViewRound,
} from './views.ts';

export type Subject = Host & DuringOption & { readonly connection: Connection };

/** `witness`: a node of the majority, if the subject serves in it and so needs a drain. */
export type Permission = { readonly reason: string; readonly witness?: View };

/** Under load, a copy is behind or a node is suspect for a moment. */
const calmMs = 4_000;

/** The guard of every command that may take a node out of service. Throws a Refusal if a majority needs the node. */
export async function requirePermission(
  subject: Subject,
): Promise<Permission & { readonly look: ViewRound }> {
  const targets = await subject.connection.targets('named');
  let permission: (Permission & { readonly look: ViewRound }) | undefined;
  let refusal: Refusal | undefined;
  const isPermitted = async (): Promise<boolean> => {
    const look = await lookAtCluster(targets);
    const verdict = await assessRestart(subject, look);
    if (verdict instanceof Refusal) refusal = verdict;
    else permission = { ...verdict, look };
    return permission !== undefined;
  };
  await waitUntil(isPermitted, { timeoutMs: calmMs, intervalMs: 1_000 });
  if (permission === undefined) throw refusal;
  return permission;
}

async function inspectPod(statefulSet: StatefulSet, name: string): Promise<'down' | 'running'> {
  const pod = (await statefulSet.pods()).find(({ metadata }) => metadata.name === name);
  const isRunning = pod?.status.containerStatuses.some(({ state }) => state.running);
  return isRunning ? 'running' : 'down';
}

/** What the host says about a node that does not answer. */
async function inspectNode(
  { environment, connection }: Subject,
  node: string,
  { silent }: ViewRound,
) {
  if (connection.statefulSet) return await inspectPod(connection.statefulSet, node);
  const silences = silent.filter((one) => one.node === node);
  if (silences.some(hasExpiredCertificate)) return 'using an expired certificate';
  const service = await readService({ node, environment }, silences.at(-1)?.url).catch(
    describeReason,
  );
  if (typeof service === 'string') return 'unreachable';
  if (service.isDown) return 'down';
  return service.isFrozen ? 'frozen' : 'running';
}

function mayServe(state: Awaited<ReturnType<typeof inspectNode>>): boolean {
  return state === 'running' || state === 'unreachable';
}

async function assessRestart(subject: Subject, look: ViewRound): Promise<Permission | Refusal> {
  const { node } = subject;
  const own = look.views.find((view) => view.node === node);
  if (own?.partition.total === 1) return { reason: 'it is the only node of its cluster' };
  if (own?.isInitialized === false) return { reason: 'it is not initialized' };
  const state = own ? 'running' : await inspectNode(subject, node, look);
  if (!mayServe(state)) return { reason: `it is ${state}` };
  const majority = selectMajority(look, node);
  const witness = majority.find((view) => findAlive(view, node));
  if (witness) return await assessServing(subject, look, witness);
  if (own || majority.length > 0) return { reason: 'it is not part of a majority' };
  return await assessUnseen(subject, look);
}

async function assessServing(
  subject: Subject,
  look: ViewRound,
  witness: View,
): Promise<Permission | Refusal> {
  const { node, connection, during } = subject;
  const peers = witness.members.filter(({ id, state }) => id !== node && state === 'alive');
  const [groups, marks] = await Promise.all([
    readGroups(witness).catch(describeReason),
    readMarks(
      connection,
      peers.map(({ id }) => id),
    ),
  ]);
  if (typeof groups === 'string') return refuseUnknown(node, [groups]);
  const unreliable = new Map<string, string>();
  for (const peer of peers) {
    // The member list lags behind a node that has just stopped, or was just drained.
    const view = look.views.find((one) => one.node === peer.id);
    const state = view ? 'running' : await inspectNode(subject, peer.id, look);
    if (state !== 'running') unreliable.set(peer.id, state);
    else if (findAlive(view ?? witness, peer.id)?.draining) unreliable.set(peer.id, 'drained');
  }
  for (const reading of marks)
    if (isBlocking(reading, during)) unreliable.set(reading.node, 'under maintenance');
  const [first, ...more] = listLosses(node, groups, unreliable);
  if (first === undefined) return { reason: 'the others keep every majority', witness };
  return new Refusal(`refused: stopping ${node} would cost the majority of ${first}`, {
    details: more.slice(0, 5),
    hint: 'bring the other nodes back into service first; with fewer than three copies, a restart is an outage to plan and make by hand',
  });
}

/** The node runs, but neither it nor a majority answers. */
async function assessUnseen(subject: Subject, look: ViewRound): Promise<Permission | Refusal> {
  const { views, silent } = look;
  if (views.length === 0 && silent.every(hasExpiredCertificate))
    return { reason: 'the certificates have expired' };
  const config = subject.connection.statefulSet ? null : await readValidConfig(subject);
  const voters = await listNodes(subject.connection);
  if (config !== null && readValues(config).get('cluster.enabled') !== true && voters.length === 1)
    return { reason: 'it is the only node of its cluster' };
  const unheard = voters.filter((id) => !views.some(({ node }) => node === id));
  const states = await Promise.all(unheard.map((id) => inspectNode(subject, id, look)));
  // A shorter list may be only the seeds of a larger cluster.
  const isListed = voters.length >= 3 && voters.includes(subject.node);
  const hasNoMajority =
    views.every(({ partition }) => !partition.is_majority) &&
    !isMajority(states.filter(mayServe).length, voters.length);
  if (isListed && hasNoMajority) return { reason: 'there is no majority to lose' };
  return refuseUnknown(
    subject.node,
    silent.map(({ reason }) => reason),
  );
}

function refuseUnknown(node: string, details: readonly string[]): Refusal {
  return new Refusal(`refused: cannot tell whether the cluster needs ${node}, which is running`, {
    details,
    hint: 'check CLUSTER_NODES, ENGRAM_API_KEY and ENGRAM_CA_FILE with `engram-ops health`',
  });
}
