// The faults that any lab can have, because they act from outside. Plain data and pure functions.
import { crossings, type Direction, type LinkEffect } from './link.ts';

/** Hosts of different sides cannot reach each other; hosts on no side reach all others. */
type Sides = { readonly sides: readonly (readonly string[])[] };

export type NetworkFault =
  | (Sides & { readonly kind: 'partition' })
  /** A partition that exists for the first half of every period only. */
  | (Sides & { readonly kind: 'flap'; readonly periodMs: number })
  | (Direction & { readonly kind: 'drop'; readonly share: number })
  | (Direction & { readonly kind: 'delay'; readonly byMs: number; readonly jitterMs?: number })
  | (Direction & { readonly kind: 'duplicate'; readonly share: number })
  | (Direction & { readonly kind: 'reorder'; readonly share: number; readonly byMs: number });

/** `service`: the unit, on a host that has several. */
export type HostFault = { readonly host: string; readonly service?: string } & (
  | { readonly kind: 'kill' | 'pause' }
  /** `share`: of the time that the service runs. */
  | { readonly kind: 'slow-node'; readonly share: number }
  | { readonly kind: 'full-disk'; readonly bytesLeft?: number }
);

export type Fault = NetworkFault | HostFault;

/** A fault of the lab, or one that a system adds for its own hosts. */
export type AnyFault = NetworkFault | { readonly kind: string; readonly host: string };

/** Selects faults; an absent field matches all. */
export type FaultSelector = {
  readonly [field in 'kind' | 'host' | 'from' | 'to']?: string | undefined;
};

export function hostsOf(fault: AnyFault): readonly string[] {
  if ('host' in fault) return [fault.host];
  return 'sides' in fault ? fault.sides.flat() : [fault.from, fault.to];
}

export function isSelected(fault: AnyFault, { kind, host, from, to }: FaultSelector): boolean {
  if (kind !== undefined && fault.kind !== kind) return false;
  if (host !== undefined && !hostsOf(fault).includes(host)) return false;
  if (from !== undefined && !('from' in fault && fault.from === from)) return false;
  return to === undefined || ('to' in fault && fault.to === to);
}

/** The directions that a network fault affects; empty for all other faults. A flapping link counts as cut. */
export function linkEffects(fault: AnyFault): readonly LinkEffect[] {
  if ('host' in fault) return [];
  if ('sides' in fault) return crossings(fault.sides).map((link) => ({ ...link, drop: 1 }));
  const { from, to } = fault;
  switch (fault.kind) {
    case 'drop':
      return [{ from, to, drop: fault.share }];
    case 'delay':
      return [{ from, to, delay_ms: fault.byMs, jitter_ms: fault.jitterMs }];
    case 'duplicate':
      return [{ from, to, duplicate: fault.share }];
    case 'reorder':
      return [{ from, to, reorder: fault.share, reorder_ms: fault.byMs }];
  }
}
