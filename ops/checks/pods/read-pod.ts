// From a pod's status and its events to facts. Pure functions.
import { maskLikelySecrets } from '../../../host/index.ts';
import type { KubernetesEvent, Pod } from '../../client/kubernetes/objects.ts';

export type PodStatus = {
  readonly state:
    | 'absent'
    | 'unscheduled'
    | 'host-lost'
    | 'no-image'
    | 'no-volume'
    | 'starting'
    | 'running'
    | 'ended';
  /** What Kubernetes says about that state; may be empty. */
  readonly why: string;
  readonly host: string | null;
  /** As in the manifest, such as `2Gi`. */
  readonly memoryLimit: string | null;
  readonly upMs: number | null;
  readonly restarts: number;
  /** The container's last one. */
  readonly exit: { readonly code: number; readonly outOfMemory: boolean } | null;
  /** Why a pod of this name was evicted in the last minutes. */
  readonly eviction: string | null;
};

type Around = {
  readonly set: string;
  readonly replicas: number;
  /** The warnings of the namespace. */
  readonly events: readonly KubernetesEvent[];
  readonly now: number;
};

const recentMs = 5 * 60_000;
const own = <Named extends { readonly name: string }>(all: readonly Named[] = []) =>
  all.find(({ name }) => name === 'engram');

export function readPod(name: string, pod: Pod | undefined, around: Around): PodStatus {
  const container = own(pod?.status.containerStatuses);
  const exit = container?.state.terminated ?? container?.lastState.terminated;
  const since = container?.state.running?.startedAt;
  const [state, why] = pod === undefined ? absence(name, around) : stateOf(pod, around);
  return {
    state,
    why: maskLikelySecrets(why),
    host: pod?.spec.nodeName || null,
    memoryLimit: own(pod?.spec.containers)?.resources.limits['memory'] ?? null,
    upMs: since ? around.now - Date.parse(since) : null,
    restarts: container?.restartCount ?? 0,
    exit: exit
      ? { code: exit.exitCode, outOfMemory: /OOM-?killed/i.test(exit.reason + exit.message) }
      : null,
    // The StatefulSet replaces an evicted pod at once, so only the event is left.
    eviction: recent(around, name, /^Evicted$/) ?? null,
  };
}

export function findLastError(log: readonly string[]): string | undefined {
  return log.findLast((line) => /^(engram: |FATAL ERROR|\w*Error\b)|"node-failed"/.test(line));
}

/** The newest such message about the object with this name or uid. */
function recent({ events, now }: Around, object: string, reason: RegExp): string | undefined {
  const at = ({ lastTimestamp }: KubernetesEvent) => Date.parse(lastTimestamp ?? '');
  return events
    .filter((one) => Object.values(one.involvedObject).includes(object))
    .filter((one) => reason.test(one.reason) && now - at(one) < recentMs)
    .sort((a, b) => at(b) - at(a))[0]?.message;
}

type State = readonly [PodStatus['state'], why: string];

function absence(name: string, around: Around): State {
  if (!(Number(name.slice(around.set.length + 1)) < around.replicas))
    return ['absent', `The StatefulSet is scaled to ${around.replicas}`];
  const refusal = recent(around, around.set, /^FailedCreate$/);
  return refusal === undefined ? ['starting', 'Its pod is being created'] : ['absent', refusal];
}

function stateOf({ metadata, spec, status }: Pod, around: Around): State {
  const condition = (type: string) => status.conditions.find((one) => one.type === type);
  const scheduled = condition('PodScheduled');
  if (scheduled?.status === 'False') return ['unscheduled', scheduled.message];
  // A kubelet changes both conditions together. For a silent host, the control plane changes only the first.
  if (condition('Ready')?.status === 'False' && condition('ContainersReady')?.status === 'True')
    return ['host-lost', `Its host ${spec.nodeName} no longer reports to Kubernetes`];
  if (metadata.deletionTimestamp !== '') return ['starting', 'Its pod is being replaced'];
  const { running, waiting, terminated } = own(status.containerStatuses)?.state ?? {};
  if (running) return ['running', ''];
  if (terminated) return ['ended', terminated.message];
  const { reason = '', message = '' } = waiting ?? {};
  if (reason.includes('Image')) return ['no-image', `${reason}: ${own(spec.containers)?.image}`];
  if (reason === 'CrashLoopBackOff') return ['ended', ''];
  if (reason.endsWith('Error')) return ['ended', message];
  const mount = recent(around, metadata.uid, /^Failed(Mount|AttachVolume)$/);
  if (mount !== undefined && !mount.includes('failed to sync')) return ['no-volume', mount];
  return [
    'starting',
    recent(around, metadata.uid, /^FailedCreate/) ?? 'Its container is being created',
  ];
}
