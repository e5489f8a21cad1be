// Findings about nodes that are pods. They have codes of their own, because their fixes need kubectl instead of ssh.

import { shortShare } from '../../../../host/index.ts';
import { findLastError } from '../../../checks/pods/read-pod.ts';
import { doubleSize, leastMemoryMi } from '../../../checks/pods/sizes.ts';
import type { Code } from '../codes.ts';
import { matchesError } from '../codes.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import type { PodFacts } from '../pod-facts.ts';
import { type Finding, finding, on, showLog, size } from './finding.ts';
import { checkPodNetwork } from './pod-network.ts';
import { isInMaintenance, untilRestart } from './situation.ts';

/** A container that has run for this long is over its crashes. */
const recoveredMs = 5 * 60_000;
/** A container may need this long to open its port. */
const startMs = 30_000;

/** In these states, Kubernetes itself says why the pod does not run. */
const codes: Readonly<Partial<Record<PodFacts['state'], Code>>> = {
  absent: 'pod-absent',
  unscheduled: 'pod-unschedulable',
  'host-lost': 'pod-host-lost',
  'no-image': 'pod-image-unavailable',
  'no-volume': 'pod-volume-unavailable',
};

export function podFindings(facts: Facts): readonly Finding[] {
  const found: Finding[] = [];
  for (const node of facts.nodes) {
    if (node.pod) found.push(...checkPod(node, node.pod, facts), ...checkRoom(node, node.pod));
  }
  return [...found, ...checkPodNetwork(facts)];
}

/**
 * Returns the one finding that says best why a pod does not serve. What Kubernetes knows comes before our own probe.
 */
function checkPod(node: NodeFacts, pod: PodFacts, facts: Facts): readonly Finding[] {
  const report = (code: Code, text: string, command = `kubectl describe pod ${node.id}`) => [
    finding(code, untilRestart(node), node, { evidence: [text], command }),
  ];
  const { failure, certificate } = node.api;
  const code = codes[pod.state];
  if (code === 'pod-absent') return [reportAbsence(node, pod, facts)];
  if (code !== undefined && failure !== null) return report(code, pod.why);
  if (pod.eviction !== null)
    return report(
      'pod-evicted',
      pod.eviction,
      'kubectl get events --field-selector reason=Evicted',
    );
  if (isCrashing(node, pod)) return [reportCrash(node, pod)];
  // A foreign answer and an untrusted certificate have the same findings as on a host.
  if (failure === null || failure.kind === 'foreign' || certificate?.distrust) return [];
  if (failure.kind !== 'starting' && pod.state === 'running' && (pod.upMs ?? 0) >= startMs)
    return report(
      'pod-silent',
      `Kubernetes lists it as running on ${pod.host}; ${node.url}: ${failure.text}`,
    );
  if (isInMaintenance(node, facts)) return [];
  return report('node-starting', pod.why || 'The process has started, but is not serving yet');
}

/** Reports a member that has no pod, and how many pods the StatefulSet needs to have them all. */
function reportAbsence(node: NodeFacts, { why, replicas }: PodFacts, { nodes }: Facts): Finding {
  // A StatefulSet numbers its pods from 0, and cannot leave one out.
  const needed = Math.max(...nodes.map(({ id }) => Number(id.split('-').at(-1)) + 1));
  return finding('pod-absent', untilRestart(node), node, {
    evidence: [why],
    command: 'kubectl describe statefulset',
    suggestion: needed > replicas ? `scale from ${replicas} to ${needed} pods` : undefined,
  });
}

function suggestMemory({ memoryLimit }: PodFacts): string | undefined {
  const limit = doubleSize(memoryLimit, leastMemoryMi);
  return limit && `raise the memory limit from ${memoryLimit} to ${limit}`;
}

function suggestRoom({ claimSize }: PodFacts): string | undefined {
  const larger = doubleSize(claimSize);
  return larger && `grow the claim from ${claimSize} to ${larger}`;
}

/** Returns whether the container has ended and not come back, or has crashed several times lately. */
function isCrashing({ api }: NodeFacts, { state, exit, restarts, upMs }: PodFacts): boolean {
  if (state === 'ended') return api.health === null;
  if (state !== 'running' || exit === null || (upMs ?? 0) >= recoveredMs) return false;
  // A node that returns at a new address exits with 1 until the others have given up the old one.
  return restarts >= 2 && exit.code > 1;
}

/** Reports a crash by its cause: too little memory, a full volume, or something that only the log explains. */
function reportCrash(node: NodeFacts, pod: PodFacts): Finding {
  const { exit, restarts, log, why, memoryLimit } = pod;
  const error = findLastError(log) ?? why;
  const end =
    exit === null
      ? 'Its container cannot be started'
      : `Its container ended with exit code ${exit.code}; restarts: ${restarts}`;
  const lastError = error === '' ? undefined : `Last error: ${error.slice(0, 400)}`;
  const report = (code: Code, suggestion?: string, more?: string) =>
    finding(code, untilRestart(node), node, {
      evidence: [end, lastError, more],
      command: showLog(node),
      suggestion,
    });
  if (exit?.outOfMemory || /out of memory|OOM-killed/.test(error))
    return report('pod-oom-killed', suggestMemory(pod), `Memory limit: ${memoryLimit ?? 'none'}`);
  if (matchesError('pod-volume-full', error)) return report('pod-volume-full', suggestRoom(pod));
  return report('pod-crashing');
}

/** Warns about a volume that is short of room while its node still runs. */
function checkRoom(node: NodeFacts, pod: PodFacts): readonly Finding[] {
  const { engram_disk_free_bytes: free = 0, engram_disk_size_bytes: all = 0 } = node.api.metrics;
  if (free >= all * shortShare) return [];
  const evidence = [`${size(free)} of ${size(all)} are free`];
  return [
    finding('pod-volume-full', 'warning', node, {
      evidence,
      command: on(node, 'du', '-hd', 2, '/var/lib/engram'),
      suggestion: suggestRoom(pod),
    }),
  ];
}
