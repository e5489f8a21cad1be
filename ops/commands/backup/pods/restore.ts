// Restores pods into new volumes, and keeps the old ones. Every task can be repeated after an interruption.
import { Failure, Refusal } from '../../../cli/failure.ts';
import { waitUntil } from '../../../cli/wait.ts';
import type { Within } from '../../../procedures/cluster-state.ts';
import type { Task } from '../../../procedures/work.ts';
import { listRestoreWords, type Moment } from '../engram-words.ts';
import { applyObjects, kubectl, listErrors, readObject, tryInOperatorPod } from './kubectl.ts';
import {
  type Claim,
  createIdlePod,
  createNewClaim,
  createOldClaim,
  formatRecord,
  nameRecord,
  type RestoreRecord,
  statefulSet,
} from './manifests.ts';
import { findRecord, listClaims, ownObjects, prepareRecord } from './survey.ts';

export type PodRestore = Moment & {
  /** The operator's pod, as `kubectl exec` takes it. */
  readonly operator: string;
  readonly within: Within;
  /** The reason in the maintenance marks. */
  readonly why: string;
  /** The operator has set the marks, and also ends them. */
  readonly isMarked: boolean;
};

type PodPlan = {
  readonly nodes: readonly string[];
  readonly tasks: readonly Task[];
  readonly notes: readonly string[];
};

export async function planPodRestore(restore: PodRestore): Promise<PodPlan> {
  const begun = await findRecord(restore.target);
  const { record, lost } = begun
    ? { record: begun, lost: ['This continues a restore to the same moment'] }
    : await prepareRecord(restore);
  await requireUnmarked(restore, record);
  const tasks = [
    ...(begun ? [] : [archiveLogs(restore), keepOldVolumes(restore, record)]),
    ...(record.stage === 'begun' ? [stopPods(record), fillNewVolumes(restore, record)] : []),
    startPods(restore, record, countPods(record)),
  ];
  return { nodes: record.pods, tasks: [...markPods(restore, record), ...tasks], notes: lost };
}

export async function planPodRevert(restore: PodRestore): Promise<PodPlan> {
  const record = await findRecord(restore.target);
  if (record === undefined)
    return { nodes: [], tasks: [], notes: ['No restore to that moment has changed the pods'] };
  await requireUnmarked(restore, record);
  // This fails if one of the old volumes is gone, before any pod has stopped.
  await kubectl(['get', 'pv', ...listVolumes(record.claims)]);
  const swap = {
    what: 'Stop all pods, and bind the claims to the old volumes; the restored ones are kept',
    run: async () => {
      await retainVolumes(await listClaims());
      await scalePods(0);
      await kubectl(['delete', 'pod,pvc', '--selector', ownObjects, '--timeout=5m']);
      await patchVolumes(record.claims, { claimRef: { uid: null, resourceVersion: null } });
      await applyObjects(record.claims.map(createOldClaim));
    },
  };
  const forget = {
    what: 'Delete the record of the restore',
    run: () => kubectl(['delete', 'configmap', nameRecord(restore.target)]),
  };
  return {
    nodes: listOldPods(record),
    tasks: [
      ...markPods(restore, record),
      swap,
      startPods(restore, record, record.claims.length),
      forget,
    ],
    notes: ['Writes since the restore will be lost'],
  };
}

/** A pod that has joined since the snapshot starts empty, and one that has left since is a member again. */
function countPods({ pods, claims }: RestoreRecord): number {
  return Math.max(pods.length, claims.length);
}

function listOldPods({ claims }: RestoreRecord): readonly string[] {
  return claims.map(({ metadata }) => metadata.name.replace(/^data-/, ''));
}

function listVolumes(claims: readonly Claim[]): readonly string[] {
  return claims.flatMap(({ spec }) => spec.volumeName ?? []);
}

async function patchVolumes(claims: readonly Claim[], spec: object): Promise<void> {
  const volumes = listVolumes(claims);
  if (volumes.length > 0)
    await kubectl(['patch', 'pv', ...volumes, '--patch', JSON.stringify({ spec })]);
}

/** Otherwise, Kubernetes deletes a volume together with its claim. */
function retainVolumes(claims: readonly Claim[]): Promise<void> {
  return patchVolumes(claims, { persistentVolumeReclaimPolicy: 'Retain' });
}

async function scalePods(count: number): Promise<void> {
  await kubectl(['scale', 'statefulset', 'engram', '--replicas', `${count}`]);
}

async function runMaintenance(
  { operator }: PodRestore,
  record: RestoreRecord,
  words: readonly string[],
): Promise<void> {
  const result = await tryInOperatorPod(operator, [
    'maintenance',
    ...words,
    ...listOldPods(record),
  ]);
  if (result.code === 0) return;
  const details = [...result.out.split('\n').filter(Boolean), ...listErrors(result)];
  if (details.some((line) => line.includes('under maintenance:')))
    throw new Refusal('refused: somebody else is working on the pods', { details });
  throw new Failure('could-not', `Could not reach the maintenance marks in ${operator}`, {
    details,
  });
}

function requireUnmarked(restore: PodRestore, record: RestoreRecord): Promise<void> {
  return runMaintenance(restore, record, ['check', '--during', restore.why]);
}

function markPods(restore: PodRestore, record: RestoreRecord): readonly Task[] {
  const run = () =>
    runMaintenance(restore, record, ['begin', '--why', restore.why, '--for', '12h']);
  return restore.isMarked ? [] : [{ what: 'Mark the pods as under maintenance', run }];
}

/** The pods have taken writes since the plan was made. As on hosts, a failure does not stop the restore. */
function archiveLogs({ operator, source }: PodRestore): Task {
  const run = async (): Promise<void> => {
    const words = ['backup', 'archive', '--destination', source, '--no-prune'];
    const { code } = await tryInOperatorPod(operator, words);
    if (code !== 0)
      process.stderr.write('warning: not all logs were archived. The old volumes keep them\n');
  };
  return { what: 'Archive the end of the logs, so that you can still choose a later moment', run };
}

function keepOldVolumes({ target }: PodRestore, record: RestoreRecord): Task {
  return {
    what: `Keep the present volumes, and note them in the ConfigMap ${nameRecord(target)}`,
    run: async () => {
      await retainVolumes(record.claims);
      await applyObjects([formatRecord(target, record)]);
    },
  };
}

function stopPods({ epoch }: RestoreRecord): Task {
  return {
    what: 'Stop all pods, and release their volumes. The outage begins here',
    run: async () => {
      await scalePods(0);
      const old = `${ownObjects},epoch notin (${epoch})`;
      await kubectl(['delete', 'pvc', '--selector', old, '--timeout=5m']);
    },
  };
}

function fillNewVolumes(restore: PodRestore, record: RestoreRecord): Task {
  const { snapshot, epoch, pods } = record;
  const run = async (): Promise<void> => {
    const { spec } = statefulSet.parse(await readObject(['statefulset', 'engram']));
    // All idle pods exist at once, so that no two volumes end up on one host.
    await applyObjects(
      pods.flatMap((pod) => [createNewClaim(spec, pod, epoch), createIdlePod(spec, pod)]),
    );
    const idle = pods.map((pod) => `pod/restore-${pod}`);
    await kubectl(['wait', ...idle, '--for=condition=Ready', '--timeout=10m']);
    const words = ['engram', ...listRestoreWords(restore, snapshot, epoch)];
    for (const pod of idle)
      await kubectl(['exec', pod, '--quiet', '--', ...words], { timeoutMs: restore.within.ms });
    await applyObjects([formatRecord(restore.target, { ...record, stage: 'restored' })]);
  };
  return {
    what: `Restore ${pods.join(', ')} into new volumes, from ${snapshot} and the logs, as epoch ${epoch}`,
    run,
  };
}

function startPods(restore: PodRestore, record: RestoreRecord, count: number): Task {
  const { operator, within, why } = restore;
  const run = async (): Promise<void> => {
    await kubectl(['delete', 'pod', '--selector', `${ownObjects},restore`, '--timeout=2m']);
    await scalePods(count);
    const isHealthy = async () => (await tryInOperatorPod(operator, ['health'])).code === 0;
    if (!(await waitUntil(isHealthy, { timeoutMs: within.ms, intervalMs: 3_000 })))
      throw new Failure(
        'check-failed',
        `The cluster did not become healthy within ${within.words}`,
        {
          hint: 'see `kubectl get pods`, and run the same command again',
        },
      );
    if (!restore.isMarked) await runMaintenance(restore, record, ['end', '--why', why]);
  };
  return { what: `Start ${count} pods, and wait until they serve. The outage ends here`, run };
}
