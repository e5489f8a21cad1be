// The rules of `backup restore --revert` on hosts. Pure.
import { joinNames } from '../../../host/index.ts';
import { Refusal } from '../../cli/failure.ts';
import {
  type Advice,
  judge,
  type Past,
  type ProcedurePlan,
  planNothing,
  type Result,
  type Rules,
} from '../rules.ts';
import { describeLosses } from './losses.ts';
import {
  describeWork,
  findRestore,
  joinNodes,
  listHistoryFaults,
  listIncluded,
  noteLeftOut,
  requireHosts,
  requireLeftOut,
  requirePastMoment,
  wasInterrupted,
} from './nodes.ts';
import {
  addRebuild,
  countLeftOut,
  planStart,
  planStop,
  type StartTask,
  type StopTask,
} from './restore.ts';
import {
  formatMoment,
  type Hosts,
  type NodeData,
  type NodeOutcome,
  type Restore,
  type RestoreRequest,
  type WriteCount,
} from './state.ts';

/** `counts`: the writes since the restore, for each host that has its data. */
export type RevertState = Hosts & { readonly counts: readonly WriteCount[] };

export type RevertTask =
  | StopTask
  | StartTask
  | {
      readonly kind: 'revert';
      readonly what: string;
      /** The epochs to take back on each node, in this order. */
      readonly swaps: readonly { readonly node: string; readonly epochs: readonly number[] }[];
    };

export function revertRules(
  request: RestoreRequest,
): Rules<RevertState, RevertTask, readonly NodeOutcome[]> {
  return {
    work: ({ members }) => describeWork(request, listIncluded(request, members)),
    plan: (state, past) => planRevert(request, state, past),
    verify: (outcomes, { hosts, members }, { tasks }) => {
      const epoch = Math.max(...hosts.map((host) => findEarlierEpoch(request, host) ?? 0));
      const faults = listHistoryFaults(outcomes, (data) =>
        data.epoch === epoch && !findRestore(data, request.targetMs)
          ? undefined
          : `${data.node} is in epoch ${data.history}, expected the data of epoch ${epoch}`,
      );
      const wasRestored = tasks.length > 0 || hosts.some((host) => hasReverted(request, host));
      return judge(faults, reportRevert(request, listIncluded(request, members), wasRestored));
    },
    advise: (_before, task) => addRebuild(request, task, adviseOnRevert(task?.kind)),
  };
}

function planRevert(
  request: RestoreRequest,
  state: RevertState,
  past: Past,
): ProcedurePlan<RevertTask> {
  const { hosts } = state;
  requirePastMoment(request, state.nowMs);
  requireHosts(request, state);
  const known = hosts.flatMap(({ restores, reverted }) => [...restores, ...reverted]);
  // Without a record, the name may be that of a former node, which only the snapshot knows.
  const mayBeFormer = known.length === 0 && wasInterrupted(request, past) ? request.without : [];
  requireLeftOut(request, state, [...known.flatMap(({ nodes }) => nodes), ...mayBeFormer]);
  const title = `take back the restore to ${formatMoment(request.targetMs)}`;
  const restored = hosts.filter((host) => findRestore(host, request.targetMs));
  if (restored.length === 0) return planWithoutSwap(title, request, state, past);
  requireEarlierData(request, hosts);
  requireEarlierNodes(request, state, restored);
  const swap: RevertTask = {
    kind: 'revert',
    what: `Put the earlier data directory of ${joinNodes(restored)} back; the restored one is kept`,
    swaps: restored.map((host) => ({
      node: host.node,
      epochs: listTakenBack(request, host).map(({ epoch }) => epoch),
    })),
  };
  return {
    title,
    tasks: [planStop(state), swap, planStart(request, state)],
    notes: [
      ...noteLeftOut(request, state),
      ...describeLosses(
        [...state.counts, ...countLeftOut(request, state), ...countRepeats(request, hosts)],
        hosts,
      ),
    ],
  };
}

/** The restore was interrupted before it had changed any data, has been taken back already, or was never made. */
function planWithoutSwap(
  title: string,
  request: RestoreRequest,
  state: RevertState,
  past: Past,
): ProcedurePlan<RevertTask> {
  const { hosts } = state;
  const isInterrupted = wasInterrupted(request, past);
  const histories = new Set(
    hosts.filter(({ clusterId }) => clusterId).map(({ history }) => history),
  );
  const isSettled = histories.size <= 1 && !hosts.some(({ isSwapping }) => isSwapping);
  const hasOther = hosts.some(({ epoch, restores }) => epoch > 0 || restores.length > 0);
  const isExplained = isInterrupted || hosts.some((host) => hasReverted(request, host));
  if (hasOther && !(isExplained && isSettled)) throw refuseOtherRestore(request, hosts);
  const reason = 'no node has the data of that restore';
  if (!isInterrupted && hosts.every(({ isRunning }) => isRunning))
    return planNothing(title, reason);
  // In a cluster that serves, and that nobody has marked, a stopped node has nothing to do with a restore.
  const running = hosts.filter(({ isRunning }) => isRunning);
  if (!past.isMarked && running.length * 2 > hosts.length)
    throw new Refusal(`refused: ${reason}`, {
      hint: '`engram-ops doctor --first` says why not all nodes are running',
    });
  return { title, tasks: [planStart(request, state)], notes: [`No data changes: ${reason}`] };
}

export function refuseOtherRestore(
  { targetMs }: RestoreRequest,
  hosts: readonly NodeData[],
): Refusal {
  const restores = hosts.flatMap(({ node, restores: [last] }) => (last ? { node, ...last } : []));
  const [newest] = restores.toSorted((left, right) => right.epoch - left.epoch);
  const moments = Map.groupBy(restores, ({ momentMs }) => momentMs);
  return new Refusal(`refused: no node has the data of a restore to ${formatMoment(targetMs)}`, {
    details: [...moments].map(
      ([momentMs, same]) =>
        `The last restore of ${joinNodes(same)} was to ${formatMoment(momentMs)}`,
    ),
    hint: newest
      ? `to take that one back, run this command with --to ${formatMoment(newest.momentMs)}`
      : 'the nodes were rebuilt after the last restore, so they have no earlier data; restore the cluster to another moment instead',
  });
}

/** Finishing a half-done restore restores some nodes a second time, and both of these are taken back. */
function listTakenBack({ targetMs }: RestoreRequest, { restores }: NodeData): readonly Restore[] {
  const end = restores.findIndex(({ momentMs }) => momentMs !== targetMs);
  return end === -1 ? restores : restores.slice(0, end);
}

function countRepeats(request: RestoreRequest, hosts: readonly NodeData[]): readonly WriteCount[] {
  return hosts
    .filter((host) => listTakenBack(request, host).length > 1)
    .map(({ node }) => ({
      node,
      groups: [],
      gap: 'the writes after an earlier attempt are not counted',
    }));
}

/** The epoch that the node is in after the revert; undefined if it has no data then. */
function findEarlierEpoch(request: RestoreRequest, host: NodeData): number | undefined {
  const oldest = listTakenBack(request, host).at(-1);
  if (oldest === undefined) return host.clusterId === undefined ? undefined : host.epoch;
  return oldest.earlierData === 'none' ? undefined : oldest.previousEpoch;
}

/** A lower epoch was taken back before the node's present restore, so the operator cannot mean that. */
function hasReverted({ targetMs }: RestoreRequest, { reverted, epoch }: NodeData): boolean {
  return reverted.some((restore) => restore.momentMs === targetMs && restore.epoch > epoch);
}

/** A node that has left since the restore is a member again in the earlier data, and would be waited for in vain. */
function requireEarlierNodes(
  { without }: RestoreRequest,
  { members }: Hosts,
  restored: readonly NodeData[],
): void {
  const former = new Set(restored.flatMap(({ restores }) => restores[0]?.nodes ?? []));
  const absent = [...former].filter((node) => !members.includes(node) && !without.includes(node));
  if (absent.length === 0) return;
  throw new Refusal(
    `refused: the earlier data may count on ${joinNames(absent)}, which the cluster does not list`,
    {
      hint: 'name them in --without, and remove them again afterward, with `engram-ops node remove NODE --dead`',
    },
  );
}

/** The nodes must be able to form one cluster again with the data that they would have. */
function requireEarlierData(request: RestoreRequest, hosts: readonly NodeData[]): void {
  const gone = hosts.filter((host) => listTakenBack(request, host).at(-1)?.earlierData === 'gone');
  if (gone.length > 0)
    throw new Refusal(
      `refused: the data from before the restore is no longer on ${joinNodes(gone)}`,
      {
        hint: 'move the folder that ends in `.before-restore-…` back, or restore the cluster to a later moment instead',
      },
    );
  const withData = hosts.filter((host) => findEarlierEpoch(request, host) !== undefined);
  const epochs = Map.groupBy(withData, (host) => findEarlierEpoch(request, host));
  if (epochs.size > 1)
    throw new Refusal('refused: the nodes would be in different histories after the revert', {
      details: [...epochs].map(([epoch, same]) => `${joinNodes(same)}: epoch ${epoch}`),
      hint: 'a node that was added or rebuilt after the restore has no earlier data; switch it off, name it in --without, and rebuild it afterward',
    });
  if (withData.length * 2 <= hosts.length)
    throw new Refusal('refused: too few nodes had any data before the restore to form a cluster', {
      hint: 'finish the restore by leaving out --revert, or restore the cluster to another moment',
    });
}

export function reportRevert(
  { targetMs }: RestoreRequest,
  nodes: readonly string[],
  wasRestored: boolean,
): Result {
  return {
    text: wasRestored
      ? 'The cluster has its data from before the restore'
      : 'There was no such restore to take back, and nothing has changed',
    json: { target: targetMs / 1_000, nodes, reverted: wasRestored },
  };
}

export function adviseOnRevert(kind: RevertTask['kind'] | undefined): Advice {
  const states = {
    stop: 'Some or all nodes are stopped. This run has changed no data',
    revert: 'All nodes are stopped, and only some may have their earlier data. Start none by hand',
    start: 'All nodes have their earlier data, but they may not all be running',
  };
  return {
    state: kind ? states[kind] : 'The nodes were started, but the result is not confirmed',
    ways: 'run the same command again to finish taking the restore back, or leave out --revert to have the restore after all',
  };
}
