// Reads the output of `nft list ruleset`. What it does not know becomes a test without an answer. The functions are pure.
import {
  type Chain,
  type Clause,
  type Condition,
  createCondition,
  type Field,
  listDecidingRules,
} from './packet.ts';

/** The elements of a table's named sets, by `@NAME`. */
export type Sets = ReadonlyMap<string, string>;

const selectors: readonly (readonly [pattern: string, field: Field])[] = [
  ['ip6? saddr', 'saddr'],
  ['ip6? daddr', 'daddr'],
  ['(?:tcp|udp|th) sport', 'sport'],
  ['(?:tcp|udp|th) dport', 'dport'],
  ['(?:ip protocol|ip6 nexthdr|meta l4proto)', 'protocol'],
  ['meta nfproto', 'family'],
  ['(?:meta|ip) length', 'length'],
  ['ct (?:state|status(?= [sd]nat))', 'state'],
  ['iif(?:name)?', 'iif'],
  ['oif(?:name)?', 'oif'],
  ['fib daddr type', 'destinationType'],
  ['meta pkttype', 'packetType'],
];
const matches = selectors.map(([selector, field]) => ({
  field,
  // tcp dport != { 22, 80 } or ip saddr @peers, but no part of a concatenation, a meter or `ct original`
  pattern: new RegExp(
    String.raw`(?<=^| )(?<!(?:\.|\{|original|reply) )${selector} (?:(!=|[<>]=?) )?(\{.*?\}|(?!set )[\w"@:]\S*)`,
    'g',
  ),
}));
// comment "ssh", counter name hits or log prefix "in " level warn
const remarks =
  /\b(?:comment ".*"|counter(?: name \S+)?|log(?: (?:prefix ".*?"|(?:level|group|flags) \S+))*)(?= |$)/g;
// drop, jump site, reject with tcp reset or dnat ip to 10.0.0.9:80
const ending =
  /(?:^| )(?:(accept|drop|return)|(jump|goto) (\S+)|(reject|queue)(?: .*)?|(?:dnat|redirect)(?: ip6?)? to (\S+).*)$/;
// snat to 10.0.0.9, notrack, the set 1 of `meta mark set 1`, or a target of iptables: xt target "REJECT"
const alteration =
  /(?:^| )(?:xt target "?|# xt_)?(?:[sd]nat|masquerade|redirect|reject|notrack|set)\b/i;
// tcp dport, which implies the protocol tcp
const headerField = /(?:^| )(tcp|udp|icmp|icmpv6|igmp|sctp) (?:[sd]port|flags|type|code)\b/;
// table inet site { … }
const tableBlock = /^table ((?:ip6?|inet) \S+) \{.*\n([\s\S]*?)^\}/gm;
// set peers { … } or chain input { … }, indented by one tab
const memberBlock = /^\t(set|chain) (\S+) \{.*\n([\s\S]*?)^\t\}/gm;

function listMembers(body: string, wanted: 'set' | 'chain') {
  return [...body.matchAll(memberBlock)]
    .filter(([, kind]) => kind === wanted)
    .map(([, , name = '', text = '']) => ({ name, text }));
}

function listTables(lines: readonly string[]) {
  return [...lines.join('\n').matchAll(tableBlock)].map(([, table = '', body = '']) => {
    const sets: Sets = new Map(
      listMembers(body, 'set').map(({ name, text }) => [
        `@${name}`,
        /elements = (\{[^}]*\})/.exec(text)?.[1] ?? '',
      ]),
    );
    return { table, sets, chains: listMembers(body, 'chain') };
  });
}

/** Returns the sets of each table, by its family and name. */
export function parseNftSets(lines: readonly string[]): ReadonlyMap<string, Sets> {
  return new Map(listTables(lines).map(({ table, sets }) => [table, sets]));
}

/** Reads the line of a chain that attaches it to a hook: `type filter hook input priority 0; policy drop;`. */
export function parseNftHook(text: string): Pick<Chain, 'hook' | 'dropsByPolicy'> {
  return {
    hook: /^\s*type \w+ hook (\w+)/m.exec(text)?.[1] ?? '',
    dropsByPolicy: /^\s*type .*policy drop;/m.test(text),
  };
}

export function parseNftables(lines: readonly string[]): readonly Chain[] {
  return listTables(lines).flatMap(({ table, sets, chains }) =>
    chains.map(({ name, text }): Chain => {
      const clauses = text.split('\n').flatMap((line) => parseNftRule(line, sets));
      return { ...parseNftHook(text), tool: 'nft', table, name, rules: listDecidingRules(clauses) };
    }),
  );
}

/** Reads one line of a chain. A verdict map becomes a clause for each of its elements. */
export function parseNftRule(line: string, sets: Sets): readonly Clause[] {
  const text = line.replaceAll(/ packets \d+ bytes \d+/g, '').trim();
  const bare = text.replaceAll(remarks, '').replaceAll(/ +/g, ' ').trim();
  const [, selector, map] = /^(.*) vmap \{ (.*) \}$/.exec(bare) ?? [];
  const cases = map?.split(', ').map((one) => `${selector} ${one.replace(' : ', ' ')}`) ?? [bare];
  return cases.map((one) => {
    const { action, target, index } = parseAction(one);
    const { conditions, unread } = parseConditions(one.slice(0, index), sets);
    return { text, conditions, unread, action, target, isLimited: /\blimit /.test(one) };
  });
}

/** `index` is where the conditions end. */
function parseAction(text: string): Pick<Clause, 'action' | 'target'> & { readonly index: number } {
  const end = ending.exec(text);
  if (end !== null) {
    const [, verdict, jump, chain, handOver, address] = end;
    const { index } = end;
    if (address !== undefined) return { action: 'forward', target: address, index };
    if (handOver) return { action: handOver === 'queue' ? 'queue' : 'drop', target: '', index };
    return { action: (verdict ?? jump) as Clause['action'], target: chain ?? '', index };
  }
  if (text.includes(' vmap ')) return { action: 'lookup', target: '', index: text.length };
  const index = alteration.exec(text)?.index;
  return {
    action: index === undefined ? 'none' : 'alter',
    target: '',
    index: index ?? text.length,
  };
}

function parseConditions(text: string, sets: Sets): Pick<Clause, 'conditions' | 'unread'> {
  const conditions: Condition[] = [];
  const protocol = headerField.exec(text)?.[1];
  if (protocol) conditions.push(createCondition('protocol', [protocol]));
  const family = /(?:^| )(ip6?) /.exec(text)?.[1];
  if (family) conditions.push(createCondition('family', [family === 'ip' ? 'ipv4' : 'ipv6']));
  let unread = text;
  for (const { field, pattern } of matches)
    unread = unread.replaceAll(pattern, (whole, operator: string | undefined, value: string) => {
      const given = value.startsWith('@') ? sets.get(value) : value;
      if (given === undefined) return whole;
      conditions.push(compareField(field, operator, given));
      return '';
    });
  return { conditions, unread: unread.trim() };
}

function compareField(field: Field, operator: string | undefined, value: string): Condition {
  if (operator === '>' || operator === '<=')
    return createCondition(field, [`0-${value}`], operator === '>');
  if (operator === '<' || operator === '>=')
    return createCondition(field, [`${value}-Infinity`], operator === '<');
  // An element may be followed by its timeout or comment.
  const elements = value.split(',').flatMap((one) => /[^\s{}]+/.exec(one)?.[0] ?? []);
  return createCondition(field, elements, operator === '!=');
}
