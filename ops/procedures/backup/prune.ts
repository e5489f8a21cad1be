// The rules of `backup prune`, which deletes old snapshots from the nodes' own disks. Pure.
import { isBeforeUpgrade } from '../../../cluster/contract/functions.ts';
import { judge, type Result, type Rules } from '../rules.ts';

export type PruneRequest = { readonly keepLast: number };

/** The snapshots in one node's folder. An id has its time, so ids sort by age. */
export type NodeSnapshots = { readonly node: string; readonly ids: readonly string[] };

export type PruneState = {
  /** As the cluster lists them. */
  readonly snapshots: readonly {
    readonly id: string;
    readonly status: 'in_progress' | 'complete' | 'failed';
    readonly description: string | null;
  }[];
  /** The nodes that are serving. */
  readonly hosts: readonly NodeSnapshots[];
  /** The other members, whose snapshots stay. */
  readonly absent: readonly string[];
};

export type PruneTask = NodeSnapshots & { readonly what: string };

export function pruneRules(
  request: PruneRequest,
): Rules<PruneState, PruneTask, readonly NodeSnapshots[]> {
  return {
    // A full disk is a common reason to prune.
    work: ({ hosts }) => ({
      why: 'prune snapshots',
      nodes: hosts.map(({ node }) => node),
      isRepair: true,
    }),
    plan: (state) => {
      const tasks = listTasks(request, state);
      const summary = report(request, state, tasks, true);
      return { title: 'prune the snapshots on the nodes', tasks, notes: [], summary };
    },
    verify: (hosts, before, { tasks }) => {
      const faults = tasks.flatMap(({ node, ids }) => {
        const present = hosts.find((host) => host.node === node)?.ids ?? ids;
        return ids.filter((id) => present.includes(id)).map((id) => `${node} still has ${id}`);
      });
      return judge(faults, report(request, before, tasks, false));
    },
    advise: () => ({
      state: 'Some of the old snapshots are deleted. The cluster and its exports are not affected',
      ways: 'run the same command again to delete the rest; a deleted snapshot cannot be brought back',
    }),
  };
}

function listComplete({ snapshots }: PruneState): PruneState['snapshots'] {
  const complete = snapshots.filter(({ status }) => status === 'complete');
  return complete.toSorted((left, right) => (left.id < right.id ? -1 : 1));
}

/** Without a complete snapshot, no id is older than this. */
function findOldestKept({ keepLast }: PruneRequest, state: PruneState): string {
  return listComplete(state).slice(-keepLast)[0]?.id ?? '';
}

function findWayBack(state: PruneState): string | undefined {
  return listComplete(state).findLast(({ description }) => isBeforeUpgrade(description))?.id;
}

function listTasks(request: PruneRequest, state: PruneState): readonly PruneTask[] {
  const [oldestKept, wayBack] = [findOldestKept(request, state), findWayBack(state)];
  return state.hosts.flatMap(({ node, ids: all }) => {
    const ids = all.filter((id) => id < oldestKept && id !== wayBack).toSorted();
    if (ids.length === 0) return [];
    return { node, ids, what: `${node}: ${ids.length} snapshots, up to ${ids.at(-1)}` };
  });
}

function report(
  request: PruneRequest,
  state: PruneState,
  tasks: readonly PruneTask[],
  isPlan: boolean,
): Result {
  const removed = [...new Set(tasks.flatMap(({ ids }) => ids))];
  const wayBack = findWayBack(state);
  const spared = wayBack !== undefined && wayBack < findOldestKept(request, state) ? [wayBack] : [];
  const lines = [
    ...tasks.map(({ what }) => what),
    ...spared.map((id) => `${id} stays: it is the way back to the time before the last upgrade`),
    ...state.absent.map((node) => `${node} is not serving, so its snapshots stay`),
    `${isPlan ? 'would remove' : 'removed'} ${removed.length} snapshots from the nodes`,
  ];
  return { text: lines.join('\n'), json: { removed, spared, dry_run: isPlan } };
}
