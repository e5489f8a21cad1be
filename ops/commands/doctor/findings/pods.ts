// Findings about nodes that are pods. They have codes of their own, because their fixes need kubectl instead of ssh.

import { shortShare } from '../../../../host/index.ts';
import { findLastError } from '../../../checks/pods/read-pod.ts';
import { doubleSize, leastMemoryMi } from '../../../checks/pods/sizes.ts';
import type { Code } from '../codes.ts';
import { matchesError } from '../codes.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import type { PodFacts } from '../pod-facts.ts';
import { type Finding, finding, list, on, showLog, size } from './finding.ts';
import { isInMaintenance, missedBy, untilRestart } from './situation.ts';

/** A container that has run for this long is over its crashes. */
const recoveredMs = 5 * 60_000;
/** Until then, a container may not have opened its port. */
const startMs = 30_000;

const codes: Readonly<Partial<Record<PodFacts['state'], Code>>> = {
  absent: 'pod-absent',
  unscheduled: 'pod-unschedulable',
  'host-lost': 'pod-host-lost',
  'no-image': 'pod-image-unavailable',
  'no-volume': 'pod-volume-unavailable',
};

export function podFindings(facts: Facts): readonly Finding[] {
  const closed = [...new Set(facts.nodes.flatMap(({ pod }) => pod?.closed ?? []))];
  const dropped = gossip(facts);
  const policy = finding('pod-policy-blocks', dropped.length > 0 ? 'critical' : 'warning', null, {
    evidence: [...closed, `Closed directions: ${listDirections(closed).join(' ')}`],
    command: 'kubectl describe networkpolicy',
  });
  return [
    ...facts.nodes.flatMap((node) =>
      node.pod ? [...ofPod(node, node.pod, facts), ...room(node, node.pod)] : [],
    ),
    ...(closed.length > 0 ? [policy] : []),
    ...dropped,
  ];
}

function listDirections(closed: readonly string[]): readonly string[] {
  return ['ingress', 'egress'].filter((direction) =>
    closed.some((sentence) => sentence.startsWith(`No ${direction} `)),
  );
}

function ofPod(node: NodeFacts, pod: PodFacts, facts: Facts): readonly Finding[] {
  const report = (code: Code, text: string, command = `kubectl describe pod ${node.id}`) => [
    finding(code, untilRestart(node), node, { evidence: [text], command }),
  ];
  const { failure, certificate } = node.api;
  const code = codes[pod.state];
  if (code === 'pod-absent') return [absence(node, pod, facts)];
  if (code !== undefined && failure !== null) return report(code, pod.why);
  if (pod.eviction !== null)
    return report(
      'pod-evicted',
      pod.eviction,
      'kubectl get events --field-selector reason=Evicted',
    );
  if (isCrashing(node, pod)) return [crash(node, pod)];
  if (failure === null || failure.kind === 'foreign' || certificate?.distrust) return [];
  if (failure.kind !== 'starting' && pod.state === 'running' && (pod.upMs ?? 0) >= startMs)
    return report(
      'pod-silent',
      `Kubernetes lists it as running on ${pod.host}; ${node.url}: ${failure.text}`,
    );
  if (isInMaintenance(node, facts)) return [];
  return report('node-starting', pod.why || 'The process has started, but is not serving yet');
}

function absence(node: NodeFacts, { why, replicas }: PodFacts, { nodes }: Facts): Finding {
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

function isCrashing({ api }: NodeFacts, { state, exit, restarts, upMs }: PodFacts): boolean {
  if (state === 'ended') return api.health === null;
  if (state !== 'running' || exit === null || (upMs ?? 0) >= recoveredMs) return false;
  // A node that returns at a new address exits with 1 until the others have given up the old one.
  return restarts >= 2 && exit.code > 1;
}

function crash(node: NodeFacts, pod: PodFacts): Finding {
  const { exit, restarts, log, why, memoryLimit } = pod;
  const error = findLastError(log) ?? why;
  const report = (code: Code, suggestion?: string, more?: string) =>
    finding(code, untilRestart(node), node, {
      evidence: [
        exit === null
          ? 'Its container cannot be started'
          : `Its container ended with exit code ${exit.code}; restarts: ${restarts}`,
        error === '' ? undefined : `Last error: ${error.slice(0, 400)}`,
        more,
      ],
      command: showLog(node),
      suggestion,
    });
  if (exit?.outOfMemory || /out of memory|OOM-killed/.test(error))
    return report('pod-oom-killed', suggestMemory(pod), `Memory limit: ${memoryLimit ?? 'none'}`);
  if (matchesError('pod-volume-full', error)) return report('pod-volume-full', suggestRoom(pod));
  return report('pod-crashing');
}

function room(node: NodeFacts, pod: PodFacts): readonly Finding[] {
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

/** Names the node that reaches the fewest others. One lost ping is no finding, unless a node is missed as well. */
function gossip(facts: Facts): readonly Finding[] {
  const unreached = ({ pod }: NodeFacts) => pod?.unreached ?? [];
  const isCut = (node: NodeFacts) =>
    missedBy(node, facts).length > 0 ||
    facts.nodes.some((other) => unreached(other).includes(node.id));
  const [worst] = facts.nodes
    .filter((node) => unreached(node).length > 0 && isCut(node))
    .sort((a, b) => unreached(b).length - unreached(a).length);
  const peer = worst && facts.nodes.find(({ id }) => unreached(worst).includes(id));
  if (worst === undefined || peer === undefined) return [];
  return [
    finding('pod-gossip-dropped', 'critical', worst, {
      evidence: [
        `From its host ${worst.pod?.host}, it gets no answer over UDP from ${list(unreached(worst))}`,
      ],
      command: on(worst, 'engram', 'ping', new URL(peer.url).hostname),
      affects: unreached(worst),
    }),
  ];
}
