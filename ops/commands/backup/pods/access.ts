// Restores pods into new volumes, and keeps the old ones. Every task can be repeated after an interruption.
import { Failure } from '../../../cli/failure.ts';
import { waitUntil } from '../../../cli/wait.ts';
import type { PodRecord, PodState, PodTask } from '../../../procedures/backup/pods.ts';
import type { NodeOutcome } from '../../../procedures/backup/state.ts';
import type { Access } from '../../../procedures/rules.ts';
import { note } from '../../../procedures/terminal.ts';
import { listRestoreWords } from '../engram-words.ts';
import { applyObjects, kubectl, readObject, tryInOperatorPod } from './kubectl.ts';
import {
  type Claim,
  createIdlePod,
  createNewClaim,
  createOldClaim,
  formatRecord,
  nameRecord,
  statefulSet,
} from './manifests.ts';
import {
  listClaims,
  listVolumes,
  observePods,
  ownObjects,
  type PodRestore,
  readPod,
  readRecord,
} from './survey.ts';

export function accessPods(restore: PodRestore): Access<PodState, PodTask, readonly NodeOutcome[]> {
  return {
    observe: (earlier) => observePods(restore, earlier),
    act: (task) => act(restore, task),
    measure: () => measurePods(restore),
  };
}

async function act(restore: PodRestore, task: PodTask): Promise<unknown> {
  switch (task.kind) {
    case 'archive':
      return await archiveLogs(restore);
    case 'keep':
      return await keepOldVolumes(task.record);
    case 'stop':
      return await stopPods(task.record);
    case 'fill':
      return await fillNewVolumes(restore, task.record);
    case 'start':
      return await startPods(restore, task.count);
    case 'swap':
      return await bindOldVolumes(restore);
    case 'forget':
      return await kubectl(['delete', 'configmap', nameRecord(task.record.momentMs / 1_000)]);
  }
}

/** The nodes cannot be reached from here. In a healthy cluster, each one runs in the epoch of its data directory. */
async function measurePods(restore: PodRestore): Promise<readonly NodeOutcome[]> {
  const replicas = await kubectl([
    'get',
    'statefulset',
    'engram',
    '--output',
    'jsonpath={.spec.replicas}',
  ]);
  const pods = Array.from({ length: Number(replicas) }, (_, at) => `engram-${at}`);
  const isServing = await isHealthy(restore);
  const outcomes = pods.map(async (node) => {
    const data = await readPod(node);
    return { node, runsIn: isServing ? data?.history : undefined, data };
  });
  return await Promise.all(outcomes);
}

async function isHealthy({ operator }: PodRestore): Promise<boolean> {
  return (await tryInOperatorPod(operator, ['health'])).code === 0;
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

/** The pods have taken writes since the plan was made. As on hosts, a failure does not stop the restore. */
async function archiveLogs({ operator, request }: PodRestore): Promise<void> {
  const words = ['backup', 'archive', '--destination', request.source, '--no-prune'];
  const { code } = await tryInOperatorPod(operator, words);
  if (code !== 0) note('not all logs were archived. The old volumes keep them');
}

async function keepOldVolumes(record: PodRecord): Promise<void> {
  const claims = await listClaims();
  await retainVolumes(claims);
  await applyObjects([formatRecord(record.momentMs / 1_000, { ...record, claims })]);
}

async function stopPods({ epoch }: PodRecord): Promise<void> {
  await scalePods(0);
  const old = `${ownObjects},epoch notin (${epoch})`;
  await kubectl(['delete', 'pvc', '--selector', old, '--timeout=5m']);
}

async function fillNewVolumes({ request, within }: PodRestore, record: PodRecord): Promise<void> {
  const { epoch, pods } = record;
  const { spec } = statefulSet.parse(await readObject(['statefulset', 'engram']));
  // All idle pods exist at once, so that no two volumes end up on one host.
  await applyObjects(
    pods.flatMap((pod) => [createNewClaim(spec, pod, epoch), createIdlePod(spec, pod)]),
  );
  const idle = pods.map((pod) => `pod/restore-${pod}`);
  await kubectl(['wait', ...idle, '--for=condition=Ready', '--timeout=10m']);
  const words = ['engram', ...listRestoreWords(request, record)];
  for (const pod of idle)
    await kubectl(['exec', pod, '--quiet', '--', ...words], { timeoutMs: within.ms });
  const stored = await readRecord(request);
  await applyObjects([formatRecord(record.momentMs / 1_000, { ...stored, stage: 'restored' })]);
}

async function startPods(restore: PodRestore, count: number): Promise<void> {
  const { within } = restore;
  await kubectl(['delete', 'pod', '--selector', `${ownObjects},restore`, '--timeout=2m']);
  await scalePods(count);
  const limits = { timeoutMs: within.ms, intervalMs: 3_000 };
  if (await waitUntil(() => isHealthy(restore), limits)) return;
  throw new Failure('check-failed', `The cluster did not become healthy within ${within.words}`, {
    hint: 'see `kubectl get pods`',
  });
}

async function bindOldVolumes({ request }: PodRestore): Promise<void> {
  const { claims } = await readRecord(request);
  await retainVolumes(await listClaims());
  await scalePods(0);
  await kubectl(['delete', 'pod,pvc', '--selector', ownObjects, '--timeout=5m']);
  await patchVolumes(claims, { claimRef: { uid: null, resourceVersion: null } });
  await applyObjects(claims.map(createOldClaim));
}
