// The faults of a test cluster: those of any lab, and those that only Engram's nodes can have. Plain data that is sent
// over the supervisor's socket.
import type { ActiveFault, Fault } from '../../../lab/index.ts';

type NodeFault = {
  readonly host: string;
} /** Connections to and from other nodes only: the datagrams of the failure detector still arrive. */ & (
  | { readonly kind: 'blocked-tcp' }
  | {
      readonly kind: 'slow-tcp' | 'slow-disk' | 'lagging-replica' | 'clock-skew';
      readonly byMs: number;
    }
  | { readonly kind: 'torn-write' | 'power-loss' | 'failing-fsync' }
  | { readonly kind: 'stuck-rebalance' | 'duplicate-id' | 'wrong-seeds' }
  | { readonly kind: 'merkle-mismatch'; readonly space: string }
);

export type ClusterFault = Fault | NodeFault;

export type FaultKind = ClusterFault['kind'];

/** `state`: what the list shows about the fault's node. */
export type ListedFault = ActiveFault<ClusterFault> & { readonly state: string | null };

/** Result of injecting or clearing one fault. */
export type FaultOutcome = {
  readonly id: string;
  readonly kind: FaultKind;
  readonly where: string;
  /** False if nothing had to be changed. */
  readonly changed: boolean;
  readonly message: string;
};

/** Where the fault acts, for display and as the end of its id: `node-1,node-2/node-3`, `node-1>node-2`, `node-2`. */
export function whereOf(fault: ClusterFault): string {
  if ('sides' in fault) return fault.sides.map((side) => side.join(',')).join('/');
  if ('from' in fault) return `${fault.from}>${fault.to}`;
  return fault.kind === 'merkle-mismatch' ? `${fault.host}:${fault.space}` : fault.host;
}

/** Kind and location identify a fault: injecting it again with other numbers replaces it. */
export function idOf(fault: ClusterFault): string {
  return `${fault.kind}:${whereOf(fault)}`;
}

/** The amount for display, such as `50 ms` or `30 %`; empty if the fault has none. */
export function amountOf(fault: ClusterFault): string {
  const parts: string[] = [];
  if ('share' in fault) parts.push(`${Math.round(fault.share * 1_000) / 10} %`);
  if ('byMs' in fault) parts.push(`${fault.byMs} ms`);
  if ('jitterMs' in fault && fault.jitterMs) parts.push(`up to ${fault.jitterMs} ms more`);
  if ('periodMs' in fault) parts.push(`every ${fault.periodMs} ms`);
  if ('bytesLeft' in fault) parts.push(`${fault.bytesLeft} bytes left`);
  return parts.join(', ');
}
