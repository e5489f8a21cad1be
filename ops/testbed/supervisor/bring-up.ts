// Starts the nodes of a cluster, waits for membership, initializes the cluster and creates spaces.
import { writeFileSync } from 'node:fs';
import { drawHabits } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import { waitUntil } from '../../cli/wait.ts';
import { get, post } from '../../client/node-api.ts';
import type { Cluster } from '../nodes/cluster.ts';
import { formatByHand, namedFiles, nodeConfig } from '../nodes/node-config.ts';
import type { NodeHost } from '../nodes/node-host.ts';
import { readLogSince } from '../nodes/node-log.ts';
import { nodeFiles } from '../state/layout.ts';
import type { HostRecord } from '../state/record.ts';
import type { ClusterSpec } from '../state/spec.ts';
import type { NodeStatus } from './control-contract.ts';
import { makeFirstRecord } from './first-record.ts';
import { describeCluster } from './status.ts';

/** Time until every node must see all members as alive, after all are serving. */
const convergenceTimeoutMs = 30_000;
const pollIntervalMs = 50;
/** Error codes of the initialization that are temporary. */
const notYet: readonly string[] = ['STATE_CONFLICT', 'QUERY_TIMEOUT'];

/** Carries out the spec and returns the state of every node. */
export async function bringUp(cluster: Cluster, spec: ClusterSpec): Promise<readonly NodeStatus[]> {
  if (spec.start) {
    const members = cluster.record.hosts.slice(0, spec.nodes);
    const nodes = cluster.hosts.filter(({ id }) => members.some((member) => member.id === id));
    for (const host of members) {
      const files = nodeFiles(cluster.folder, host.id);
      const named = namedFiles(cluster.enable(host.id), {
        isKeyed: spec.secrets !== undefined,
        tls: spec.tls ?? false,
      });
      const config = nodeConfig(cluster.record.profile, members, host, named);
      const habits = spec.livedIn && drawHabits(spec.livedIn.seed, host.id);
      writeFileSync(files.config, habits ? formatByHand(config, habits.number) : config);
    }
    const starts = await Promise.allSettled(nodes.map((host) => host.start()));
    const failed = starts.find((start) => start.status === 'rejected');
    if (failed !== undefined) throw failed.reason;
    await converge(members, nodes, cluster.folder);
    const first = members[0];
    if (first !== undefined) await initialize(first.url, members.length, spec.spaces);
    const livedIn = spec.livedIn ? members.flatMap(({ id }) => cluster.machineOf?.(id) ?? []) : [];
    await Promise.all(livedIn.map(makeFirstRecord));
  }
  return (await describeCluster(cluster, false)).nodes;
}

/** Asks the node that has initialized the cluster. */
export async function readClusterId([first]: readonly HostRecord[]): Promise<string | undefined> {
  return (first && (await get(first.url, '/api/v1/cluster/members')).cluster_id) ?? undefined;
}

async function converge(
  hosts: readonly HostRecord[],
  nodes: readonly NodeHost[],
  folder: string,
): Promise<void> {
  const seen = new Map<string, string>();
  const all = await waitUntil(
    async () => {
      const ended = nodes.find((node) => node.state.state === 'stopped');
      if (ended !== undefined)
        throw notTogether('One of them exited immediately', [ended.id], folder);
      const views = await Promise.all(hosts.map((host) => viewOf(host, hosts.length)));
      for (const [index, host] of hosts.entries()) {
        const view = views[index];
        if (view === undefined) seen.delete(host.id);
        else seen.set(host.id, view);
      }
      return seen.size === 0;
    },
    { timeoutMs: convergenceTimeoutMs, intervalMs: pollIntervalMs },
  );
  if (all) return;
  const views = [...seen].map(([id, view]) => `${id} sees ${view}`).join('; ');
  throw notTogether(`After ${convergenceTimeoutMs / 1_000} s ${views}`, [...seen.keys()], folder);
}

function notTogether(what: string, ids: readonly string[], folder: string): Failure {
  return new Failure('could-not', `The nodes did not find each other. ${what}`, {
    details: ids.flatMap((id) =>
      readLogSince(nodeFiles(folder, id).log, 0).map((line) => `${id}: ${line}`),
    ),
    hint: 'fix what the logs report; with `--no-start` you can start the nodes one by one',
  });
}

/** Undefined if this node sees all members as alive, otherwise a description of what it sees. */
async function viewOf(host: HostRecord, expected: number): Promise<string | undefined> {
  try {
    const { members } = await get(host.url, '/api/v1/cluster/members');
    const alive = members.filter((member) => member.state === 'alive').length;
    if (alive === expected && members.length === expected) return undefined;
    return members.map((member) => `${member.id} ${member.state}`).join(', ');
  } catch (error) {
    return `nothing: ${(error as Error).message}`;
  }
}

/**
 * Retries the initialization, which is idempotent. On a busy host a member may briefly be suspect, and then cannot take
 * part; or the initialization takes longer than a request may.
 */
async function initialize(url: string, nodes: number, spaces: readonly string[]): Promise<void> {
  let refusal: Failure | undefined;
  const isDone = await waitUntil(
    async () => {
      try {
        await post(url, '/api/v1/cluster/initialize', { expected_nodes: nodes });
        return true;
      } catch (error) {
        if (!(error instanceof Failure) || !notYet.includes(error.code ?? '')) throw error;
        refusal = error;
        return false;
      }
    },
    { timeoutMs: convergenceTimeoutMs, intervalMs: pollIntervalMs },
  );
  if (!isDone && refusal !== undefined) throw refusal;
  for (const id of spaces) await post(url, '/api/v1/spaces', { id });
}
