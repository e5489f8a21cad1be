// The rules of `backup restore` and its revert for pods, which get new volumes and keep their old ones. Pure.
import { joinNames } from '../../../host/index.ts';
import { Refusal } from '../../cli/failure.ts';
import { judge, type Past, type ProcedurePlan, planNothing, type Rules } from '../rules.ts';
import { noteChoice, requireLogs, requireSnapshot, requireTrials } from './choice.ts';
import { describeLosses, isUnwritten, refuseRepeat } from './losses.ts';
import {
  describeWork,
  findRestore,
  listHistoryFaults,
  requireOneCluster,
  requirePastMoment,
  wasInterrupted,
} from './nodes.ts';
import {
  adviseOnRestore,
  listRestoreFaults,
  noteFinish,
  noteWritten,
  reportRestore,
} from './restore.ts';
import { adviseOnRevert, refuseOtherRestore, reportRevert } from './revert.ts';
import {
  type BackupAnswer,
  type FailedTrial,
  formatMoment,
  type NodeData,
  type NodeOutcome,
  type RestoreRequest,
  type WriteCount,
} from './state.ts';

/** A restore of pods, as its ConfigMap records it. */
export type PodRecord = {
  readonly momentMs: number;
  /** `restored`: every new volume has its data, and pods may have run on it. */
  readonly stage: 'begun' | 'restored';
  readonly snapshot: string;
  /** Undefined in the records of older releases, which always replayed logs. */
  readonly cutMs?: number | undefined;
  readonly epoch: number;
  /** The pods that it restores, and those that had a volume before it. */
  readonly pods: readonly string[];
  readonly oldPods: readonly string[];
};

export type PodState = {
  readonly nowMs: number;
  readonly records: readonly PodRecord[];
  /** `epoch`: that of the restore that has created the claim, or 0. */
  readonly claims: readonly { readonly pod: string; readonly epoch: number }[];
  /** The pods that run. */
  readonly hosts: readonly NodeData[];
  readonly counts: readonly WriteCount[];
  /** Only for a restore that has no record yet. The trial uses `choosePodEpoch`. */
  readonly backup: BackupAnswer | undefined;
  readonly trials: readonly FailedTrial[];
  /** Only for a revert: the old volumes that no longer exist. */
  readonly goneVolumes: readonly string[];
};

export type PodTask = { readonly what: string; readonly record: PodRecord } & (
  | { readonly kind: 'archive' | 'keep' | 'stop' | 'fill' | 'swap' | 'forget' }
  | { readonly kind: 'start'; readonly count: number }
);

type PodRules = Rules<PodState, PodTask, readonly NodeOutcome[]>;

const endsEarlyRestore =
  'The pods have their earlier volumes, so only the marks of the restore are removed';

export function podRestoreRules(request: RestoreRequest): PodRules {
  return {
    work: (state) => describePodWork(request, state),
    plan: (state, past) => noteWritten(request, planRestore(request, state, past)),
    verify: (outcomes, before, { tasks }) => {
      const record = findRecord(request, before) ?? tasks[0]?.record;
      const isKept = record?.stage === 'restored' && !isUnwritten(before.counts);
      return judge(
        listRestoreFaults(request, outcomes, record?.epoch ?? 0),
        reportRestore(request, record?.pods ?? [], isKept),
      );
    },
    advise: (_before, task) => {
      if (task?.kind === 'archive' || task?.kind === 'keep')
        return { ...adviseOnRestore('stop'), state: 'The pods still run on their old volumes' };
      if (task?.kind === 'fill') return adviseOnRestore('restore');
      return adviseOnRestore(task && (task.kind === 'stop' ? 'stop' : 'start'));
    },
  };
}

export function podRevertRules(request: RestoreRequest): PodRules {
  return {
    work: (state) => describePodWork(request, state),
    plan: (state, past) => planRevert(request, state, past),
    verify: (outcomes, before, { notes }) => {
      const record = findRecord(request, before);
      const faults = listHistoryFaults(outcomes, ({ node, epoch }) =>
        epoch === record?.epoch ? `${node} still has the restored data` : undefined,
      );
      const wasBegun = record !== undefined || notes.includes(endsEarlyRestore);
      return judge(faults, reportRevert(request, record?.oldPods ?? [], wasBegun));
    },
    // Once a claim has its old volume again, the restore cannot be had without finishing the revert first.
    advise: (_before, task) => ({
      ...adviseOnRevert(task && (task.kind === 'swap' ? 'revert' : 'start')),
      ways: 'run the same command again to finish taking the restore back; after that, you can restore again',
    }),
  };
}

export function findRecord(
  { targetMs }: RestoreRequest,
  { records }: Pick<PodState, 'records'>,
): PodRecord | undefined {
  return records.find(({ momentMs }) => momentMs === targetMs);
}

/** Pods that have lost their data do not remember an earlier restore, but its record, its claims and the archive do. */
export function choosePodEpoch({
  records,
  claims,
  hosts,
  backup,
}: Omit<PodState, 'trials'>): number {
  const used = [...records, ...claims, ...hosts].map(({ epoch }) => epoch);
  return Math.max(backup?.highestEpoch ?? 0, ...used) + 1;
}

/** While the claims are replaced, only the record knows the pods. */
function describePodWork(request: RestoreRequest, state: PodState) {
  const pods = findRecord(request, state)?.oldPods ?? state.claims.map(({ pod }) => pod);
  return { ...describeWork(request, pods), changesHosts: false };
}

function planRestore(request: RestoreRequest, state: PodState, past: Past): ProcedurePlan<PodTask> {
  requirePastMoment(request, state.nowMs);
  const title = `restore the cluster to ${formatMoment(request.targetMs)}`;
  const record = findRecord(request, state);
  if (record === undefined) return { title, ...planNewRestore(request, state) };
  const hint = `to repeat it, delete the ConfigMap engram-restore-${record.momentMs / 1_000} first, which names the volumes from before it`;
  requireLastRestore(record, state, hint);
  const losses = describeLosses(state.counts, state.hosts);
  if (record.stage === 'begun')
    return {
      title,
      tasks: planReplacement(record),
      notes: ['This continues a restore to the same moment', ...losses],
    };
  if (
    state.claims.length === 0 ||
    state.claims.some(({ pod, epoch }) => record.pods.includes(pod) && epoch !== record.epoch)
  )
    throw new Refusal('refused: this restore has been taken back in part', {
      hint: 'finish that with --revert; then you can restore again',
    });
  const isOpen = wasInterrupted(request, past) || (past.isMarked && state.hosts.length === 0);
  if (!isOpen && !isUnwritten(state.counts))
    throw refuseRepeat(request.targetMs, state.counts, state.hosts);
  return {
    title,
    tasks: [planStart(record, countPods(record))],
    notes: [noteFinish(isUnwritten(state.counts))],
  };
}

function planNewRestore(
  request: RestoreRequest,
  state: PodState,
): Omit<ProcedurePlan<PodTask>, 'title'> {
  const { hosts, backup } = state;
  requirePods(request, state);
  const chosen = requireSnapshot(request.source, backup);
  if (backup) requireLogs(request, backup);
  requireTrials(chosen, state.trials);
  const { snapshot, cutMs, holders } = chosen;
  const record: PodRecord = {
    momentMs: request.targetMs,
    stage: 'begun',
    snapshot,
    cutMs,
    epoch: choosePodEpoch(state),
    pods: holders.toSorted(),
    oldPods: state.claims.map(({ pod }) => pod),
  };
  const archive = 'Archive the end of the logs, so that you can still choose a later moment';
  const keep = `Keep the present volumes, and note them in the ConfigMap engram-restore-${request.targetMs / 1_000}`;
  return {
    tasks: [
      { kind: 'archive', what: archive, record },
      { kind: 'keep', what: keep, record },
      ...planReplacement(record),
    ],
    notes: [
      ...noteOtherCluster(request, state),
      ...(backup ? noteChoice(backup) : []),
      ...describeLosses(state.counts, hosts),
    ],
  };
}

function requirePods({ clusterId }: RestoreRequest, { hosts, records }: PodState): void {
  const begun = records.find(({ stage }) => stage === 'begun');
  if (begun !== undefined)
    throw new Refusal(`refused: a restore to ${formatMoment(begun.momentMs)} is half done`, {
      hint: `first finish it with --to ${formatMoment(begun.momentMs)}, or take it back by adding --revert to that`,
    });
  if (hosts.length === 0)
    throw new Refusal('refused: no pod is running', {
      hint: 'the backups are read in a pod; see `kubectl get pods`, and check your context',
    });
  requireOneCluster(hosts, undefined);
  if (clusterId === undefined && hosts.every((host) => host.clusterId === undefined))
    throw new Refusal('refused: the pods do not know which cluster they belong to', {
      hint: 'run `engram-ops config set ENGRAM_CLUSTER_ID ID`; `engram backup list` in a pod shows the ids',
    });
}

/** A drill restores the pinned cluster into the pods of a new one. */
function noteOtherCluster({ clusterId }: RestoreRequest, { hosts }: PodState): readonly string[] {
  const own = hosts.find((host) => host.clusterId !== undefined)?.clusterId;
  if (own === undefined || clusterId === undefined || own === clusterId) return [];
  return [`The pods have the data of cluster ${own}, and get that of cluster ${clusterId}`];
}

/** The record of a restore stays when a later one replaces its volumes. */
function requireLastRestore(record: PodRecord, state: PodState, hint: string): void {
  if (![...state.records, ...state.claims].some(({ epoch }) => epoch > record.epoch)) return;
  const later = state.records.filter(({ epoch }) => epoch > record.epoch);
  throw new Refusal(
    `refused: the pods were restored again after the restore to ${formatMoment(record.momentMs)}`,
    {
      details: later.map(({ momentMs }) => `A later restore was to ${formatMoment(momentMs)}`),
      hint,
    },
  );
}

function planReplacement(record: PodRecord): readonly PodTask[] {
  const { pods, snapshot, epoch, cutMs, momentMs } = record;
  const from = cutMs === momentMs ? snapshot : `${snapshot} and the logs`;
  const fill = `Restore ${pods.join(', ')} into new volumes, from ${from}, as epoch ${epoch}`;
  return [
    {
      kind: 'stop',
      what: 'Stop all pods, and release their volumes. The outage begins here',
      record,
    },
    { kind: 'fill', what: fill, record },
    planStart(record, countPods(record)),
  ];
}

/** A pod that has joined since the moment starts empty, and one that has left since is a member again. */
function countPods({ pods, oldPods }: PodRecord): number {
  return Math.max(pods.length, oldPods.length);
}

function planStart(record: PodRecord, count: number): PodTask {
  const what = `Start ${count} pods, and wait until they serve. The outage ends here`;
  return { kind: 'start', what, record, count };
}

function planRevert(request: RestoreRequest, state: PodState, past: Past): ProcedurePlan<PodTask> {
  requirePastMoment(request, state.nowMs);
  const title = `take back the restore to ${formatMoment(request.targetMs)}`;
  const record = findRecord(request, state);
  if (record === undefined) {
    requireNoRestore(request, state, past);
    if (wasInterrupted(request, past)) return { title, tasks: [], notes: [endsEarlyRestore] };
    return planNothing(title, 'no restore to that moment has changed the pods');
  }
  requireLastRestore(record, state, 'take back the last restore first, with its own time in --to');
  if (state.goneVolumes.length > 0)
    throw new Refusal(
      `refused: of the old volumes, ${joinNames(state.goneVolumes)} no longer exist`,
      {
        hint: 'restore the cluster to a later moment instead',
      },
    );
  const swap = 'Stop all pods, and bind the claims to the old volumes; the restored ones are kept';
  const hasRun = record.stage === 'restored';
  return {
    title,
    tasks: [
      { kind: 'swap', what: swap, record },
      planStart(record, record.oldPods.length),
      { kind: 'forget', what: 'Delete the record of the restore', record },
    ],
    notes: hasRun
      ? describeLosses(state.counts, state.hosts)
      : ['No pod has run on the restored data'],
  };
}

function requireNoRestore(request: RestoreRequest, { records, hosts }: PodState, past: Past): void {
  if (hosts.some((host) => findRestore(host, request.targetMs)))
    throw new Refusal(
      'refused: the ConfigMap that names the volumes from before this restore is gone',
      {
        hint: 'restore the cluster to a later moment instead',
      },
    );
  if (wasInterrupted(request, past)) return;
  const [last] = records.toSorted((left, right) => right.epoch - left.epoch);
  if (last !== undefined)
    throw new Refusal(`refused: the pods have no restore to ${formatMoment(request.targetMs)}`, {
      hint: `to take their last restore back, run this command with --to ${formatMoment(last.momentMs)}`,
    });
  if (hosts.some(({ restores }) => restores.length > 0)) throw refuseOtherRestore(request, hosts);
}
