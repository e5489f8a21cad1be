// Finds the qdisc or class that limits a packet, in the output of `tc -s`. Of filters, it understands u32. Pure.
import { isIPv4 } from 'node:net';
import type { Packet } from './packet.ts';

export type Limiter = {
  readonly kind: 'qdisc' | 'class';
  /** With `options`, the words after `tc qdisc add` or `tc class add`. */
  readonly place: string;
  readonly options: string;
  /** It delays or loses packets by design, is very narrow, or has a queue now. */
  readonly isHolding: boolean;
  /** A qdisc with others below it, or a class that is not for one host or port alone. */
  readonly isShared: boolean;
};

/** The objective for a write. */
export const slowMs = 50;
const narrowBitsPerSecond = 1e6;

/** `lines`: all qdiscs, then the classes and filters of some devices, each part below `device NAME`. */
export function findLimiter(lines: readonly string[], packet: Packet): Limiter | undefined {
  const { device } = packet;
  const [all = '', ...parts] = lines.join('\n').split(/^device /m);
  const splitEntries = (text: string) => text.split(/\n(?=\S)/);
  const qdiscs = splitEntries(all).filter((one) => one.includes(` dev ${device} `));
  const details = splitEntries(parts.find((one) => one.startsWith(`${device}\n`)) ?? '');
  const root = qdiscs.find((one) => one.includes(' root ')) ?? '';
  const id = classifyPacket(root, details, packet);
  const limiters = [
    root,
    ...qdiscs.filter((one) => one.includes(` parent ${id} `)),
    ...details.filter((one) => one.startsWith(`class htb ${id} `)),
  ].flatMap((entry) => parseLimiter(entry, device, [...qdiscs, ...details]));
  return limiters.find(({ isHolding }) => isHolding) ?? limiters[0];
}

function classifyPacket(root: string, details: readonly string[], packet: Packet): string {
  const filters = details.filter((one) => one.startsWith('filter '));
  if (!isIPv4(packet.daddr) || filters.some((one) => !one.includes(' u32 '))) return 'unknown';
  const toNumber = (address: string) =>
    address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);
  const header: Readonly<Record<string, number>> = {
    8: (packet.protocol === 'tcp' ? 6 : 17) << 16,
    12: toNumber(packet.saddr),
    16: toNumber(packet.daddr),
    20: (packet.sport << 16) | packet.dport,
  };
  for (const filter of filters) {
    const id = /flowid (\S+)/.exec(filter)?.[1];
    const isMatch = [...filter.matchAll(/match (\w+)\/(\w+) at (\S+)/g)].every(
      ([, value, mask, at = '']) =>
        (((header[at] ?? 0) ^ Number(`0x${value}`)) & Number(`0x${mask}`)) === 0,
    );
    if (id !== undefined && isMatch) return id;
  }
  return /^qdisc htb (\w+:) .* default (?:0x)?(\w+)/.exec(root)?.slice(1).join('') ?? 'unknown';
}

function parseLimiter(entry: string, device: string, entries: readonly string[]): Limiter[] {
  const [, type, id = '', parent = '', options = ''] =
    /^(?:qdisc (tbf|netem)|class htb) (\S+) (?:dev \S+ )?(root|parent \S+) (?:(?:refcnt|leaf) \S+ )?(.*)/.exec(
      entry,
    ) ?? [];
  if (id === '') return [];
  const rate = parseAmount(/ceil (\S+)bit/.exec(options) ?? /rate (\S+)bit/.exec(options));
  const queuedMs = (8_000 * parseAmount(/backlog (\S+)b /.exec(entry))) / rate;
  // The kernel numbers a qdisc without a handle from 8001.
  const handle = /^8\w{3}:/.test(id) ? '' : ` handle ${id}`;
  const above = parent === 'root' ? `parent ${id.replace(/\w+$/, '')}` : parent;
  return [
    {
      kind: type ? 'qdisc' : 'class',
      place: `dev ${device} ${type ? `${parent}${handle}` : `${above} classid ${id}`}`,
      options: `${type ?? 'htb'} ${options.trim().replaceAll(/ +/g, ' ')}`,
      isHolding:
        /delay|loss|corrupt/.test(options) || rate < narrowBitsPerSecond || queuedMs >= slowMs,
      isShared: type
        ? entries.some((one) => one.startsWith('qdisc') && one.includes(` parent ${id}`))
        : !isDedicated(id, entries),
    },
  ];
}

function isDedicated(id: string, entries: readonly string[]): boolean {
  const [filter = '', ...more] = entries.filter((one) => /flowid (\S+)/.exec(one)?.[1] === id);
  const isDefault = entries.some((one) => one.includes(` default 0x${id.split(':')[1]} `));
  return more.length === 0 && !isDefault && /\/ffffffff at 16|ffff\w* at 20/.test(filter);
}

function parseAmount(match: RegExpExecArray | null): number {
  const text = match?.[1] ?? '';
  return Number.parseFloat(text) * 1_000 ** ('KMGT'.indexOf(text.slice(-1)) + 1);
}
