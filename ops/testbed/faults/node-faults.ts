// Converts faults to the body of `POST /__test__/faults` for each node. Pure functions.
import type { NodeFaultsInput } from '../../../cluster/contract.ts';
import { type Isolation, type LinkEffect, linkEffects } from '../../../lab/index.ts';
import type { HostRecord } from '../state/record.ts';
import type { ClusterFault } from './fault.ts';

type Link = NonNullable<NodeFaultsInput['links']>[number];
type DiskFault = NonNullable<NodeFaultsInput['disk']>[number];

/** Lanes over TCP. In namespaces the relay duplicates and reorders datagrams; for requests the node does it itself. */
const requestLanes = ['replication', 'requests', 'reports', 'gossip', 'bulk'] as const;

export function nodeFaults(
  faults: readonly ClusterFault[],
  node: HostRecord,
  hosts: readonly HostRecord[],
  isolation: Isolation,
): NodeFaultsInput {
  const addressOf = (id: string): string => hosts.find((host) => host.id === id)?.address ?? id;
  const skews = faults.flatMap((fault) =>
    fault.kind === 'clock-skew' && fault.host === node.id ? [fault.byMs] : [],
  );
  return {
    links: faults.flatMap((fault) => linksOf(fault, node.id, addressOf, isolation)),
    disk: faults.flatMap((fault) =>
      'host' in fault && fault.host === node.id ? diskOf(fault) : [],
    ),
    clock_offset_ms: skews.reduce((sum, skew) => sum + skew, 0),
    rot: faults.flatMap((fault) =>
      fault.kind === 'merkle-mismatch' && fault.host === node.id ? [fault.space] : [],
    ),
  };
}

function linksOf(
  fault: ClusterFault,
  node: string,
  addressOf: (id: string) => string,
  isolation: Isolation,
): readonly Link[] {
  if (fault.kind === 'blocked-tcp' || fault.kind === 'slow-tcp') {
    const peer = fault.host === node ? '*' : addressOf(fault.host);
    const effect = fault.kind === 'slow-tcp' ? { delay_ms: fault.byMs } : { drop: 1 };
    return [{ peer, way: 'out', lanes: [...requestLanes], ...effect }];
  }
  if (fault.kind === 'stuck-rebalance') {
    return fault.host === node ? [{ peer: '*', way: 'out', lanes: ['bulk'], drop: 1 }] : [];
  }
  if (fault.kind === 'lagging-replica') {
    if (fault.host === node) return [];
    const peer = addressOf(fault.host);
    return [{ peer, way: 'out', lanes: ['replication', 'bulk'], delay_ms: fault.byMs }];
  }
  return linkEffects(fault).flatMap((effect) => ruleOf(effect, node, addressOf, isolation));
}

function ruleOf(
  effect: LinkEffect,
  node: string,
  addressOf: (id: string) => string,
  isolation: Isolation,
): readonly Link[] {
  const { from, to, ...effects } = effect;
  const doubles = effects.duplicate !== undefined || effects.reorder !== undefined;
  // In namespaces, packets are dropped and delayed on the network. The node only simulates what packets cannot.
  if (isolation !== 'loopback' && !doubles) return [];
  const lanes = isolation !== 'loopback' ? { lanes: [...requestLanes] } : {};
  if (from === node) return [{ peer: addressOf(to), way: 'out', ...lanes, ...effects }];
  // Responses are neither duplicated nor reordered, because each belongs to one request.
  if (to === node && !doubles) return [{ peer: addressOf(from), way: 'back', ...effects }];
  return [];
}

function diskOf(fault: ClusterFault): readonly DiskFault[] {
  switch (fault.kind) {
    case 'slow-disk':
      return [{ kind: 'slow', delay_ms: fault.byMs }];
    case 'full-disk':
      return [{ kind: 'full', bytes_left: fault.bytesLeft ?? 0 }];
    case 'failing-fsync':
      return [{ kind: 'sync-fails' }];
    case 'torn-write':
      return [{ kind: 'torn-write' }];
    case 'power-loss':
      return [{ kind: 'power-loss' }];
    default:
      return [];
  }
}
