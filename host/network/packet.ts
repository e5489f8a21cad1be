// A packet, and the tests that rules of any packet filter apply to it. The functions are pure.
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

/** The answer is null if it cannot be told. */
export type Test = (packet: Packet) => boolean | null;

export type Condition = { readonly field: Field; readonly isNegated: boolean; readonly test: Test };

/** What a line of a ruleset asks of a packet, and what it then does with it. */
export type Clause = {
  /** The whole line, without counters. */
  readonly text: string;
  readonly conditions: readonly Condition[];
  /** The text of the conditions that the parser does not understand. */
  readonly unread: string;
  /** Beside a verdict, it may hand the packet to a program, look its verdict up in a map, alter it, or only count it. */
  readonly action: Rule['verdict'] | 'queue' | 'lookup' | 'alter' | 'none';
  readonly target: string;
  /** It applies only above or below some rate or number of connections. */
  readonly isLimited: boolean;
};

/** A clause that can decide what becomes of a packet. */
export type Rule = {
  /** The whole line, without counters. */
  readonly text: string;
  readonly tests: readonly Test[];
  readonly verdict: 'accept' | 'drop' | 'return' | 'jump' | 'goto' | 'forward';
  /** The name of a chain, or the `address:port` of a forward. */
  readonly target: string;
};

export type Chain = {
  readonly tool: 'nft' | 'iptables';
  /** For nft, the name begins with the family. */
  readonly table: string;
  readonly name: string;
  /** It is empty unless packets enter here. */
  readonly hook: string;
  readonly dropsByPolicy: boolean;
  readonly rules: Rule[];
};

export const protocolNumbers = { tcp: 6, udp: 17 } as const;

const unknown: Test = () => null;

// 10.0.0.1, 10.0.0.0/8 or 10.0.0.1-10.0.0.9
const addressRange = /^([^/-]+)(?:\/(\d+)|-(.+))?$/;

const nameFamily = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

/** The words by which a rule may name the value of each field. */
const wordFields = {
  protocol: ({ protocol }) => [protocol, String(protocolNumbers[protocol]), 'all'],
  family: ({ saddr }) => [nameFamily(saddr)],
  state: ({ state }) => [state],
  iif: ({ direction, device }) => (direction === 'in' ? [device] : []),
  oif: ({ direction, device }) => (direction === 'out' ? [device] : []),
  destinationType: ({ direction }) => [direction === 'in' ? 'local' : 'unicast'],
  packetType: () => ['host', 'unicast'],
} satisfies Record<string, (packet: Packet) => readonly string[]>;

export type Field = keyof typeof wordFields | 'saddr' | 'daddr' | 'sport' | 'dport' | 'length';

/** The field must have one of the values, which may be ranges, networks or prefixes of names. */
export function createCondition(
  field: Field,
  values: readonly string[],
  isNegated = false,
): Condition {
  const hasValue = testValues(field, values);
  if (hasValue === unknown || !isNegated) return { field, isNegated, test: hasValue };
  return { field, isNegated, test: (packet) => !hasValue(packet) };
}

/** Leaves out the clauses after which every packet goes on. */
export function listDecidingRules(clauses: readonly Clause[]): Rule[] {
  return clauses.flatMap(({ text, conditions, unread, action, target }): readonly Rule[] => {
    if (action === 'alter' || action === 'none') return [];
    const tests = conditions.map(({ test }) => test);
    // What a program or a map decides is not known, but it may accept the packet.
    if (action === 'queue' || action === 'lookup')
      return [{ text, tests: [...tests, unknown], verdict: 'accept', target: '' }];
    return [{ text, tests: unread === '' ? tests : [...tests, unknown], verdict: action, target }];
  });
}

function testValues(field: Field, values: readonly string[]): Test {
  if (field === 'saddr' || field === 'daddr') {
    const addresses = parseAddresses(values);
    return addresses ? (one) => addresses.check(one[field], nameFamily(one[field])) : unknown;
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
    const [, from = '', bits, to = from] = addressRange.exec(value) ?? [];
    if (!isIP(from) || !isIP(to)) return undefined;
    if (bits === undefined) addresses.addRange(from, to, nameFamily(from));
    else addresses.addSubnet(from, Number(bits), nameFamily(from));
  }
  return addresses;
}
