// What a restore and a revert require of the request and of the nodes, and what they read from the nodes' data. Pure.
import { joinNames } from '../../../host/index.ts';
import { Refusal } from '../../cli/failure.ts';
import type { Past, Work } from '../rules.ts';
import {
  formatMoment,
  type Hosts,
  type NodeData,
  type NodeOutcome,
  type Restore,
  type RestoreRequest,
} from './state.ts';

/** A restore and its revert have the same reason, so that either one ends the other. */
export function describeWork({ targetMs }: RestoreRequest, nodes: readonly string[]): Work {
  const why = `restore to ${targetMs / 1_000}`;
  return {
    why,
    nodes,
    kind: 'restore',
    replaces: ['restore'],
    keepsMarks: true,
    changesHosts: true,
  };
}

/** Whether an earlier call with this very moment has stopped before its end. */
export function wasInterrupted(request: RestoreRequest, { begunAs }: Past): boolean {
  return begunAs === describeWork(request, []).why;
}

export function listLeftOut(
  { without }: Pick<RestoreRequest, 'without'>,
  members: readonly string[],
): readonly string[] {
  return without.filter((name) => name !== 'none' || members.includes(name));
}

export function listIncluded(
  { without }: Pick<RestoreRequest, 'without'>,
  members: readonly string[],
): readonly string[] {
  return members.filter((node) => !without.includes(node));
}

export function requirePastMoment({ targetMs }: RestoreRequest, nowMs: number): void {
  if (targetMs <= nowMs) return;
  throw new Refusal(
    `refused: ${formatMoment(targetMs)} is in the future, beyond all archived logs`,
    { hint: 'check its time zone' },
  );
}

/** Every node that takes part must have been read, and belong to the operator's cluster. */
export function requireHosts(request: RestoreRequest, { hosts, unreachable }: Hosts): void {
  if (unreachable.length > 0)
    throw new Refusal(`refused: could not read ${joinNodes(unreachable)}`, {
      details: unreachable.map(({ node, reason }) => `${node}: ${reason}`),
      hint: 'make `ssh` and `sudo` work there; a node that is lost must be switched off and named in --without',
    });
  if (hosts.length === 0)
    throw new Refusal('refused: --without leaves no node', {
      hint: 'name only the nodes that are switched off or gone',
    });
  requireOneCluster(hosts, request.clusterId);
}

export function requireOneCluster(hosts: readonly NodeData[], pinned: string | undefined): void {
  const known = hosts.filter(({ clusterId }) => clusterId !== undefined);
  const foreign = known.find(({ clusterId }) => clusterId !== (pinned ?? known[0]?.clusterId));
  if (foreign === undefined) return;
  if (pinned !== undefined)
    throw new Refusal(
      `refused: ${foreign.node} has the data of cluster ${foreign.clusterId}, and yours is ${pinned}`,
      {
        hint: 'check `engram-ops config show`; if the host does not belong to your cluster, switch it off and name it in --without',
      },
    );
  throw new Refusal('refused: the hosts have the data of different clusters', {
    details: hosts.map(({ node, clusterId }) => `${node}: ${clusterId ?? 'none'}`),
    hint: 'find out which one is yours, and run `engram-ops config set ENGRAM_CLUSTER_ID ID`',
  });
}

/** `former`: the nodes of the snapshot, which may have left the cluster since. */
export function requireLeftOut(
  request: RestoreRequest,
  { members, runningLeftOut }: Hosts,
  former: readonly string[],
): void {
  const known = [...new Set([...members, ...former])].toSorted();
  const stranger = listLeftOut(request, members).find((name) => !known.includes(name));
  if (stranger !== undefined)
    throw new Refusal(`refused: ${stranger} in --without is no node of this cluster`, {
      hint: `its nodes are ${joinNames(known)}`,
    });
  if (runningLeftOut.length > 0)
    throw new Refusal(
      `refused: --without names ${joinNames(runningLeftOut)}, where Engram still runs`,
      {
        hint: 'clients could still read the other history there; take it out of --without, or switch its host off',
      },
    );
}

export function noteLeftOut(request: RestoreRequest, { members, hosts }: Hosts): readonly string[] {
  const leftOut = listLeftOut(request, members);
  if (leftOut.length === 0) return [];
  const tooFew = hosts.length * 2 <= members.length;
  return [
    `Left out: ${joinNames(leftOut)}. Keep each one off until you rebuild or replace it`,
    ...(tooFew ? ['The other nodes are no majority, so they will run but accept no write'] : []),
  ];
}

/** The restore to this moment, if it is the one that the node's data comes from. */
export function findRestore({ restores }: NodeData, targetMs: number): Restore | undefined {
  return restores[0]?.momentMs === targetMs ? restores[0] : undefined;
}

/** The node that judges the backups. It must know the history that most nodes are in. */
export function chooseReader<Node extends Pick<NodeData, 'clusterId' | 'epoch' | 'history'>>(
  hosts: readonly Node[],
): Node | undefined {
  const known = hosts.filter(({ clusterId }) => clusterId !== undefined);
  const countPeers = ({ history }: Node): number =>
    known.filter((other) => other.history === history).length;
  const [first] = known.toSorted((a, b) => countPeers(b) - countPeers(a) || b.epoch - a.epoch);
  return first ?? hosts[0];
}

export function joinNodes(hosts: readonly { readonly node: string }[]): string {
  return joinNames(hosts.map(({ node }) => node));
}

/** What differs from all nodes running in one history. `describeFault` says if a node's data is not the wanted one. */
export function listHistoryFaults(
  outcomes: readonly NodeOutcome[],
  describeFault: (data: NodeData) => string | undefined,
): readonly string[] {
  const faults = outcomes.flatMap(({ node, runsIn, data }) => {
    if (data === undefined) return `the data of ${node} could not be read`;
    if (runsIn === undefined) return `${node} does not answer`;
    if (runsIn !== data.history)
      return `${node} runs in epoch ${runsIn}, but its data directory has ${data.history}`;
    return describeFault(data) ?? [];
  });
  const histories = new Set(outcomes.map(({ runsIn }) => runsIn));
  if (faults.length > 0 || histories.size === 1) return faults;
  return [`the nodes run in different epochs: ${[...histories].join(', ')}`];
}
