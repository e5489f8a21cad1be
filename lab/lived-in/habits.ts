// How a lived-in host differs from the others, by the seed. Pure.
import { createHash } from 'node:crypto';

const firewalls = ['nftables', 'iptables', 'ufw'] as const;

export type Firewall = (typeof firewalls)[number] | 'none';

/** Debian does not allow the last two on one host. */
export const firewallPackages: Readonly<Record<Firewall, readonly string[]>> = {
  none: [],
  nftables: [],
  iptables: ['iptables-persistent'],
  ufw: ['ufw'],
};

export type Habits = {
  readonly firewall: Firewall;
  /** Whether its main interface limits the traffic of another program. */
  readonly isShaped: boolean;
  /** For sizes, limits and times. */
  readonly number: number;
};

export function drawHabits(seed: number | undefined, host: string): Habits {
  const bytes = createHash('sha256').update(`${seed} ${host}`).digest();
  return {
    firewall: firewalls[bytes.readUInt16BE(0) % firewalls.length] ?? 'nftables',
    isShaped: bytes.readUInt8(2) % 2 === 0,
    number: bytes.readUInt16BE(3),
  };
}
