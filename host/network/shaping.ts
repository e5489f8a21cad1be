// Finds the qdisc or class that limits a packet, in the output of `tc -s`. The functions are pure.
import { isIPv4 } from 'node:net';
import { type Packet, protocolNumbers } from './packet.ts';
import { readOption } from './routes.ts';
import {
  encodeAddress,
  type Filter,
  findDefaultClass,
  type Match,
  offsets,
  parseFilter,
  parseQueue,
  type Queue,
  writePlace,
} from './tc.ts';

export type Limiter = {
  readonly kind: 'qdisc' | 'class';
  /** With `options`, the words after `tc qdisc add` or `tc class add`. */
  readonly place: string;
  readonly options: string;
  /** It delays or loses packets by design, is very narrow, or has a queue now. */
  readonly isHolding: boolean;
  /** It is a qdisc with others below it, or a class that is not for one host or port alone. */
  readonly isShared: boolean;
};

/** The shaping of one device. */
type Shaping = {
  readonly device: string;
  readonly qdiscs: readonly Queue[];
  readonly classes: readonly Queue[];
  readonly filters: readonly Filter[];
};

/** A delay from this length on misses the objective for a write. */
export const slowMs = 50;
const narrowBitsPerSecond = 1e6;
const wholeAddress = 0xffff_ffff;
const wholePort = 0xffff;

function parseShaping(lines: readonly string[], device: string): Shaping {
  const [all = '', ...parts] = lines.join('\n').split(/^device /m);
  const splitEntries = (text: string) => text.split(/\n(?=\S)/);
  const details = splitEntries(parts.find((one) => one.startsWith(`${device}\n`)) ?? '');
  return {
    device,
    qdiscs: splitEntries(all)
      .flatMap((entry) => parseQueue(entry) ?? [])
      .filter((queue) => queue.device === device),
    classes: details.flatMap((entry) => parseQueue(entry) ?? []),
    filters: details.flatMap((entry) => parseFilter(entry) ?? []),
  };
}

/** Returns the ID of the class that gets the packet, if that can be told. */
function classifyPacket({ qdiscs, filters }: Shaping, packet: Packet): string | undefined {
  if (!isIPv4(packet.daddr) || filters.some(({ isU32 }) => !isU32)) return undefined;
  const header: Readonly<Record<number, number>> = {
    [offsets.protocol]: protocolNumbers[packet.protocol] << 16,
    [offsets.source]: encodeAddress(packet.saddr),
    [offsets.destination]: encodeAddress(packet.daddr),
    [offsets.ports]: (packet.sport << 16) | packet.dport,
  };
  const holds = ({ value, mask, offset }: Match) => (((header[offset] ?? 0) ^ value) & mask) === 0;
  const filter = filters.find(({ classId, matches }) => classId && matches.every(holds));
  const root = qdiscs.find(({ parent }) => parent === 'root');
  return filter?.classId ?? (root && findDefaultClass(root));
}

function selectsOneHostOrPort({ mask, offset }: Match): boolean {
  if (offset === offsets.destination) return mask === wholeAddress;
  return (
    offset === offsets.ports && (mask >>> 16 === wholePort || (mask & wholePort) === wholePort)
  );
}

function isShared({ qdiscs, filters }: Shaping, { kind, id }: Queue): boolean {
  if (kind === 'qdisc') return qdiscs.some(({ parent }) => parent.startsWith(id));
  const [filter, ...more] = filters.filter(({ classId }) => classId === id);
  const isDefault = qdiscs.some((one) => findDefaultClass(one) === id);
  return isDefault || more.length > 0 || !filter?.matches.some(selectsOneHostOrPort);
}

/** Reads an amount such as `5Mbit` or `12Kb`. It is NaN if there is none. */
function parseAmount(text = ''): number {
  const prefix = /[KMGT]/.exec(text)?.[0] ?? ' ';
  return Number.parseFloat(text) * 1_000 ** ' KMGT'.indexOf(prefix);
}

function describeLimiter(shaping: Shaping, queue: Queue): Limiter {
  const { kind, type, id, options, backlog } = queue;
  const bitsPerSecond = parseAmount(readOption(options, 'ceil') ?? readOption(options, 'rate'));
  const queuedMs = (8_000 * parseAmount(backlog)) / bitsPerSecond;
  // The kernel numbers a qdisc without a handle from 8001.
  const hasHandle = !/^8\w{3}:/.test(id);
  return {
    kind,
    place: `dev ${shaping.device} ${writePlace(queue, hasHandle)}`,
    options: `${type} ${options}`,
    isHolding:
      /delay|loss|corrupt/.test(options) ||
      bitsPerSecond < narrowBitsPerSecond ||
      queuedMs >= slowMs,
    isShared: isShared(shaping, queue),
  };
}

/** `lines` has all qdiscs, and then the classes and filters of some devices, each part below `device NAME`. */
export function findLimiter(lines: readonly string[], packet: Packet): Limiter | undefined {
  const shaping = parseShaping(lines, packet.device);
  const classId = classifyPacket(shaping, packet);
  const qdiscs = shaping.qdiscs.filter(({ type }) => type === 'tbf' || type === 'netem');
  const limiters = [
    ...qdiscs.filter(({ parent }) => parent === 'root'),
    ...qdiscs.filter(({ parent }) => parent === classId),
    ...shaping.classes.filter(({ type, id }) => type === 'htb' && id === classId),
  ].map((queue) => describeLimiter(shaping, queue));
  return limiters.find(({ isHolding }) => isHolding) ?? limiters[0];
}
