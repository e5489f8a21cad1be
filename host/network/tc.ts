// Reads the qdiscs, classes and filters that `tc show` prints. Of filters, it understands u32. The functions are pure.
import { readOption } from './routes.ts';

/** A qdisc or a class. */
export type Queue = {
  readonly kind: 'qdisc' | 'class';
  /** Such as `htb` or `netem`. */
  readonly type: string;
  /** The handle of a qdisc, such as `1:`, or the ID of a class, such as `1:10`. */
  readonly id: string;
  /** `tc` prints it only when it lists the qdiscs of all devices. */
  readonly device: string | undefined;
  /** `root`, or the ID of the class or qdisc above. */
  readonly parent: string;
  readonly options: string;
  /** What is waiting in it, such as `12Kb`, if `tc` has printed statistics. */
  readonly backlog: string | undefined;
};

/** A test of the four bytes at an offset of the IP packet. */
export type Match = { readonly value: number; readonly mask: number; readonly offset: number };

export type Filter = {
  readonly isU32: boolean;
  /** The class to which it sends packets. */
  readonly classId: string | undefined;
  readonly matches: readonly Match[];
};

/** Where u32 finds the fields of an IPv4 packet. */
export const offsets = { protocol: 8, source: 12, destination: 16, ports: 20 } as const;

// qdisc tbf 9: dev eth0 root refcnt 2 rate 5Mbit, or: class htb 1:10 parent 1:1 leaf 10: prio 0 rate 4Kbit
const queueLine =
  /^(qdisc|class) (\S+) (\S+) (?:dev (\S+) )?(?:root|parent (\S+))(?: (?:refcnt|leaf) \S+)?(.*)/;
// match 0a000002/ffffffff at 16
const matchLine = /match (\w+)\/(\w+) at (\S+)/g;

/** An entry is a line with the indented lines that follow it. */
export function parseQueue(entry: string): Queue | undefined {
  const [, kind, type = '', id = '', device, parent = 'root', options = ''] =
    queueLine.exec(entry) ?? [];
  if (kind !== 'qdisc' && kind !== 'class') return undefined;
  const backlog = readOption(entry, 'backlog');
  return { kind, type, id, device, parent, backlog, options: options.trim().replace(/ +/g, ' ') };
}

export function parseFilter(entry: string): Filter | undefined {
  if (!entry.startsWith('filter ')) return undefined;
  return {
    isU32: entry.includes(' u32 '),
    classId: /flowid (\S+)/.exec(entry)?.[1],
    matches: [...entry.matchAll(matchLine)].map(([, value, mask, offset]) => ({
      value: Number(`0x${value}`),
      mask: Number(`0x${mask}`),
      offset: Number(offset),
    })),
  };
}

/** Returns the class to which an htb qdisc sends the packets that no filter takes. */
export function findDefaultClass({ kind, id, options }: Queue): string | undefined {
  const minor = kind === 'qdisc' ? readOption(options, 'default') : undefined;
  return minor === undefined ? undefined : id + minor.replace(/^0x/, '');
}

/** Returns the words that select the queue in a command of `tc`, after its device. */
export function writePlace({ kind, id, parent }: Queue, hasHandle: boolean): string {
  if (kind === 'class')
    return `parent ${parent === 'root' ? id.replace(/:.*/, ':') : parent} classid ${id}`;
  const place = parent === 'root' ? parent : `parent ${parent}`;
  return hasHandle ? `${place} handle ${id}` : place;
}

/** Returns an IPv4 address as the number with which a filter compares it. */
export function encodeAddress(address: string): number {
  return address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);
}
