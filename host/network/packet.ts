// A packet, and the tests that rules of any packet filter apply to it. Pure.
import { BlockList, isIP } from 'node:net';

export type Packet = {
  readonly direction: 'in' | 'out';
  readonly device: string;
  readonly protocol: 'tcp' | 'udp';
  readonly saddr: string;
  readonly daddr: string;
  readonly sport: number;
  readonly dport: number;
  readonly state: 'new' | 'established';
  readonly length: number;
};

/** Null: it cannot be told. */
export type Test = (packet: Packet) => boolean | null;

export type Rule = {
  /** Without counters. */
  readonly text: string;
  readonly tests: readonly Test[];
  readonly verdict: 'accept' | 'drop' | 'return' | 'jump' | 'goto' | 'forward';
  /** A chain, or the `address:port` of a forward. */
  readonly target: string;
};

export type Chain = {
  readonly tool: 'nft' | 'iptables';
  /** For nft, with its family. */
  readonly table: string;
  readonly name: string;
  /** Empty unless packets enter here. */
  readonly hook: string;
  readonly dropsByPolicy: boolean;
  readonly rules: Rule[];
};

export const unknown: Test = () => null;

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

const wordFields = {
  protocol: ({ protocol }) => [protocol, protocol === 'tcp' ? '6' : '17', 'all'],
  family: ({ saddr }) => [familyOf(saddr)],
  state: ({ state }) => [state],
  iif: ({ direction, device }) => (direction === 'in' ? [device] : []),
  oif: ({ direction, device }) => (direction === 'out' ? [device] : []),
  destinationType: ({ direction }) => [direction === 'in' ? 'local' : 'unicast'],
  packetType: () => ['host', 'unicast'],
} satisfies Record<string, (packet: Packet) => readonly string[]>;

export type Field = keyof typeof wordFields | 'saddr' | 'daddr' | 'sport' | 'dport' | 'length';

/** Whether the field has one of the values, which may be ranges, networks or prefixes of names. */
export function testField(field: Field, values: readonly string[], isNegated = false): Test {
  const test = testValues(field, values);
  return test === unknown || !isNegated ? test : (packet) => !test(packet);
}

function testValues(field: Field, values: readonly string[]): Test {
  if (field === 'saddr' || field === 'daddr') {
    const addresses = parseAddresses(values);
    return addresses ? (one) => addresses.check(one[field], familyOf(one[field])) : unknown;
  }
  if (field === 'sport' || field === 'dport' || field === 'length') {
    const ranges = values.map((value) => value.split(/[-:]/).map(Number));
    if (ranges.flat().some(Number.isNaN)) return unknown;
    return (one) => ranges.some(([from = 0, to = from]) => one[field] >= from && one[field] <= to);
  }
  const wanted = values.map((value) => value.replaceAll('"', '').toLowerCase());
  const isWanted = (word: string) =>
    wanted.some((one) => (/[*+]$/.test(one) ? word.startsWith(one.slice(0, -1)) : word === one));
  return (packet) => wordFields[field](packet).some((word) => isWanted(word.toLowerCase()));
}

function parseAddresses(values: readonly string[]): BlockList | undefined {
  const addresses = new BlockList();
  for (const value of values) {
    const [, from = '', bits, to = from] = /^([^/-]+)(?:\/(\d+)|-(.+))?$/.exec(value) ?? [];
    if (!isIP(from) || !isIP(to)) return undefined;
    if (bits === undefined) addresses.addRange(from, to, familyOf(from));
    else addresses.addSubnet(from, Number(bits), familyOf(from));
  }
  return addresses;
}
