// The rules of `backup restore` on hosts. Pure.
import { joinNames } from '../../../host/index.ts';
import { Refusal } from '../../cli/failure.ts';
import {
  type Advice,
  judge,
  type Past,
  type ProcedurePlan,
  type Result,
  type Rules,
  type Task,
} from '../rules.ts';
import { noteChoice, requireLogs, requireSnapshot, requireTrials } from './choice.ts';
import { describeLosses, isUnwritten, refuseRepeat } from './losses.ts';
import {
  describeWork,
  findRestore,
  listHistoryFaults,
  listIncluded,
  listLeftOut,
  noteLeftOut,
  requireHosts,
  requireLeftOut,
  requirePastMoment,
  wasInterrupted,
} from './nodes.ts';
import {
  type BackupAnswer,
  type ChosenSnapshot,
  type FailedTrial,
  formatMoment,
  type Hosts,
  type NodeData,
  type NodeOutcome,
  type RestoreRequest,
  type WriteCount,
} from './state.ts';

export type RestoreState = Hosts & {
  /** Undefined if the backups were not asked for, because of `isRestored` or a host that cannot be read. */
  readonly backup: BackupAnswer | undefined;
  /** The trials use the chosen snapshot and `chooseEpoch`. */
  readonly trials: readonly FailedTrial[];
  /** The writes after the moment, for each host. */
  readonly counts: readonly WriteCount[];
};

type OnNodes = { readonly what: string; readonly nodes: readonly string[] };

export type StopTask = OnNodes & { readonly kind: 'stop' };

/** `isWhole`: no node is left out, so the task waits for all copies. */
export type StartTask = OnNodes & { readonly kind: 'start'; readonly isWhole: boolean };

export type RestoreTask =
  | StopTask
  | StartTask
  | (OnNodes & { readonly kind: 'archive' })
  | (OnNodes & {
      readonly kind: 'restore';
      readonly snapshot: string;
      readonly cutMs: number;
      readonly epoch: number;
    });

export function restoreRules(
  request: RestoreRequest,
): Rules<RestoreState, RestoreTask, readonly NodeOutcome[]> {
  return {
    work: ({ members }) => describeWork(request, listIncluded(request, members)),
    plan: (state, past) => noteWritten(request, planRestore(request, state, past)),
    verify: (outcomes, before, plan) => {
      const replacing = plan.tasks.find((task) => task.kind === 'restore');
      const epoch = replacing?.epoch ?? chooseEpoch(request, before.hosts, undefined);
      const isKept = replacing === undefined && !isUnwritten(before.counts);
      return judge(
        listRestoreFaults(request, outcomes, epoch),
        reportRestore(request, listIncluded(request, before.members), isKept),
      );
    },
    advise: (_before, task) => addRebuild(request, task, adviseOnRestore(task?.kind)),
  };
}

/** The title has the moment in UTC. With the operator's own words, they can tell that this is the plan they asked for. */
export function noteWritten<Part extends Task>(
  { written }: RestoreRequest,
  plan: ProcedurePlan<Part>,
): ProcedurePlan<Part> {
  if (written === undefined) return plan;
  return { ...plan, notes: [...plan.notes, `You gave the moment as ${written}`] };
}

/** Whether all nodes are in the history of one restore to this moment. A node that was rebuilt since has no record of it. */
export function isRestored(
  { targetMs }: Pick<RestoreRequest, 'targetMs'>,
  hosts: readonly NodeData[],
): boolean {
  const restored = hosts.find((host) => findRestore(host, targetMs));
  return (
    hosts.every(({ history, isSwapping }) => history === restored?.history && !isSwapping) &&
    hosts.length > 0
  );
}

/**
 * An interrupted restore keeps its epoch, unless a node has run on it. Otherwise the epoch is one that was never used,
 * so that the backups of a restore that was taken back are not mistaken for those of this one.
 */
export function chooseEpoch(
  request: Pick<RestoreRequest, 'targetMs'>,
  hosts: readonly NodeData[],
  backup: BackupAnswer | undefined,
): number {
  const highest = Math.max(0, ...hosts.map(({ epoch }) => epoch));
  const isFresh = (host: NodeData): boolean => {
    const restore = findRestore(host, request.targetMs);
    return (
      restore !== undefined && restore.snapshot === backup?.chosen?.snapshot && !host.hasStarted
    );
  };
  const newest = hosts.filter(({ epoch }) => epoch === highest);
  if (isRestored(request, hosts) || (highest > 0 && newest.every(isFresh))) return highest;
  const reverted = hosts.flatMap((host) => host.reverted.map(({ epoch }) => epoch));
  return Math.max(highest, backup?.highestEpoch ?? 0, ...reverted) + 1;
}

function planRestore(
  request: RestoreRequest,
  state: RestoreState,
  past: Past,
): ProcedurePlan<RestoreTask> {
  const { hosts, backup } = state;
  requirePastMoment(request, state.nowMs);
  requireHosts(request, state);
  const title = `restore the cluster to ${formatMoment(request.targetMs)}`;
  if (isRestored(request, hosts)) return { title, ...planFinish(request, state, past) };
  const chosen = requireSnapshot(request.source, backup);
  requireLeftOut(request, state, chosen.nodes);
  requireAllNodes(request, state, chosen);
  if (backup) requireLogs(request, backup);
  requireTrials(chosen, state.trials);
  const nodes = hosts.map(({ node }) => node);
  const { snapshot, cutMs } = chosen;
  const epoch = chooseEpoch(request, hosts, backup);
  const from = cutMs === request.targetMs ? snapshot : `${snapshot} and the logs`;
  const tasks: readonly RestoreTask[] = [
    planStop(state),
    {
      kind: 'archive',
      what: 'Archive the end of the logs, so that you can still choose a later moment',
      nodes: hosts.filter((host) => host.hasStarted && !host.isSwapping).map(({ node }) => node),
    },
    {
      kind: 'restore',
      what: `Restore each node from ${from}, as epoch ${epoch}; its present data is kept`,
      nodes,
      snapshot,
      cutMs,
      epoch,
    },
    planStart(request, state),
  ];
  const notes = [
    ...(backup ? noteChoice(backup) : []),
    ...noteLeftOut(request, state),
    ...describeLosses([...state.counts, ...countLeftOut(request, state)], hosts),
  ];
  return { title, tasks, notes };
}

function planFinish(
  request: RestoreRequest,
  state: RestoreState,
  past: Past,
): Omit<ProcedurePlan<RestoreTask>, 'title'> {
  const { hosts, counts } = state;
  requireLeftOut(
    request,
    state,
    hosts.flatMap(({ restores }) => restores[0]?.nodes ?? []),
  );
  const isOpen = wasInterrupted(request, past) || hosts.some(({ hasStarted }) => !hasStarted);
  if (isOpen)
    return { tasks: [planStart(request, state)], notes: [noteFinish(isUnwritten(counts))] };
  if (!isUnwritten(counts)) throw refuseRepeat(request.targetMs, counts, hosts);
  if (hosts.some(({ isRunning }) => !isRunning))
    return { tasks: [planStart(request, state)], notes: [noteFinish(true)] };
  return { tasks: [], notes: [`Nothing to do. ${noteFinish(true)}`] };
}

export function noteFinish(isUntouched: boolean): string {
  const since = isUntouched ? 'nothing was written since' : 'any writes since then stay';
  return `Every node has been restored already, and ${since}`;
}

/** A node of the snapshot that is neither restored nor left out would be waited for in vain. */
export function requireAllNodes(
  { without }: RestoreRequest,
  { members }: Hosts,
  { snapshot, nodes }: ChosenSnapshot,
): void {
  const absent = nodes.filter((node) => !members.includes(node) && !without.includes(node));
  if (absent.length === 0) return;
  throw new Refusal(
    `refused: ${snapshot} also includes ${joinNames(absent)}, which the cluster does not list`,
    {
      hint: 'if they are gone for good, name them in --without; on hosts with new names, use `engram restore --rename`',
    },
  );
}

export function countLeftOut(request: RestoreRequest, { members }: Hosts): readonly WriteCount[] {
  return members
    .filter((node) => request.without.includes(node))
    .map((node) => ({ node, groups: [], gap: 'a node that is left out is not read' }));
}

export function planStop({ hosts }: Hosts): StopTask {
  const nodes = hosts.map(({ node }) => node);
  return { kind: 'stop', what: 'Stop all nodes. The outage begins here', nodes };
}

export function planStart(request: RestoreRequest, { hosts, members }: Hosts): StartTask {
  const isWhole = listLeftOut(request, members).length === 0;
  return {
    kind: 'start',
    what: `Start all nodes, and wait until they ${isWhole ? 'serve' : 'see each other'}. The outage ends here`,
    nodes: hosts.map(({ node }) => node),
    isWhole,
  };
}

export function listRestoreFaults(
  { targetMs }: RestoreRequest,
  outcomes: readonly NodeOutcome[],
  epoch: number,
): readonly string[] {
  const faults = listHistoryFaults(outcomes, (data) =>
    data.epoch === epoch
      ? undefined
      : `${data.node} is in epoch ${data.history}, expected ${epoch}`,
  );
  if (faults.length > 0 || outcomes.some(({ data }) => data && findRestore(data, targetMs)))
    return faults;
  return [`epoch ${epoch} is not that of a restore to ${formatMoment(targetMs)}`];
}

/** `isKept`: the nodes had run on the restored data before this call, and may have taken writes. */
export function reportRestore(
  { targetMs }: RestoreRequest,
  nodes: readonly string[],
  isKept: boolean,
): Result {
  const kept = isKept ? ['Any writes since the nodes first ran on the restored data are kept'] : [];
  return {
    text: [...kept, `The cluster is restored to ${formatMoment(targetMs)}`].join('\n'),
    json: { target: targetMs / 1_000, nodes, reverted: false },
  };
}

/** The start waits for every node, and the marks that stay would keep a damaged one from being rebuilt. */
export function addRebuild(
  request: RestoreRequest,
  task: { readonly kind: string } | undefined,
  advice: Advice,
): Advice {
  if (task?.kind !== 'start') return advice;
  const rebuild = `engram-ops node rebuild NODE --during '${describeWork(request, []).why}'`;
  return {
    ...advice,
    state: `${advice.state}. If one cannot start from its data, first run \`${rebuild}\``,
  };
}

export function adviseOnRestore(kind: RestoreTask['kind'] | undefined): Advice {
  const states = {
    stop: 'Some or all nodes are stopped. This run has changed no data',
    archive: 'All nodes are stopped. This run has changed no data',
    restore: 'All nodes are stopped, and only some may have the restored data. Start none by hand',
    start: 'All nodes have the restored data, but they may not all be running',
  };
  return {
    state: kind ? states[kind] : 'The nodes were started, but the result is not confirmed',
    ways: 'run the same command again to finish the restore, or add --revert to return to the earlier data',
  };
}
