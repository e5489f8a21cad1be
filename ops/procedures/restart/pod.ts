// Restarts a node that is a pod. It deletes the pod, and the StatefulSet makes a new one with the same volume.
import type { ViewRound } from '../../checks/restart/views.ts';
import { formatDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { waitUntil } from '../../cli/wait.ts';
import type { Pod } from '../../client/kubernetes/objects.ts';
import type { StatefulSet } from '../../client/kubernetes/stateful-set.ts';
import { type ComebackStatus, readProgress } from './comeback.ts';

/** A pod has a minute to end by itself, before Kubernetes kills it. */
const replacementMs = 180_000;
/** After this time without a host, the new pod has a problem that `doctor` should name. */
const schedulingMs = 20_000;

async function findPod(set: StatefulSet, node: string): Promise<Pod | undefined> {
  return (await set.pods()).find(({ metadata }) => metadata.name === node);
}

/** Returns when the new pod exists. */
export async function replacePod(set: StatefulSet, node: string): Promise<void> {
  const old = await findPod(set, node);
  if (old) await set.deletePod(node);
  const isReplaced = async (): Promise<boolean> => {
    const pod = await findPod(set, node);
    return pod !== undefined && pod.metadata.uid !== old?.metadata.uid;
  };
  if (!(await waitUntil(isReplaced, { timeoutMs: replacementMs, intervalMs: 1_000 })))
    throw new Failure('check-failed', `Kubernetes has not replaced the pod ${node}`, {
      hint: `see \`kubectl describe pod ${node}\` and \`kubectl describe statefulset ${set.name}\``,
    });
  const hasHost = async (): Promise<boolean> => Boolean((await findPod(set, node))?.spec.nodeName);
  await waitUntil(hasHost, { timeoutMs: schedulingMs, intervalMs: 1_000 });
}

/** The new pod has another address, so each look begins by asking Kubernetes for the addresses. */
export async function awaitPod(
  set: StatefulSet,
  node: string,
  before: ViewRound,
  timeoutMs: number,
): Promise<ComebackStatus> {
  let progress: ComebackStatus = {};
  const isBack = async (): Promise<boolean> => {
    progress = await readProgress(node, before, await set.targets());
    return progress.lacks === undefined || progress.isBest === true;
  };
  if (await waitUntil(isBack, { timeoutMs, intervalMs: 1_000 })) return progress;
  throw new Failure(
    'check-failed',
    `${node} is not back after ${formatDuration(timeoutMs)}: ${progress.lacks}`,
    { hint: 'leave the other pods alone, and run `engram-ops doctor --first`' },
  );
}
