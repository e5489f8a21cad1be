// Reads the output of `iptables-save`. What it does not know becomes a test without an answer. The functions are pure.
import {
  type Chain,
  type Clause,
  type Condition,
  createCondition,
  type Field,
  listDecidingRules,
} from './packet.ts';

/** A line that declares a chain, or one that appends a rule to it. */
export type IptablesLine =
  | { readonly chain: string; readonly head: Pick<Chain, 'hook' | 'dropsByPolicy'> }
  | { readonly chain: string; readonly clause: Clause };

const fields: Readonly<Record<string, Field>> = {
  '-s': 'saddr',
  '--src-range': 'saddr',
  '-d': 'daddr',
  '--dst-range': 'daddr',
  '--sport': 'sport',
  '--sports': 'sport',
  '--dport': 'dport',
  '--dports': 'dport',
  '-p': 'protocol',
  '-i': 'iif',
  '-o': 'oif',
  '--state': 'state',
  '--ctstate': 'state',
  '--length': 'length',
  '--dst-type': 'destinationType',
  '--pkt-type': 'packetType',
};
const actions: Readonly<Record<string, Clause['action']>> = {
  ACCEPT: 'accept',
  DROP: 'drop',
  REJECT: 'drop',
  RETURN: 'return',
  DNAT: 'forward',
  REDIRECT: 'forward',
  NFQUEUE: 'queue',
  SNAT: 'alter',
  MASQUERADE: 'alter',
  NOTRACK: 'alter',
};

// -m comment --comment "for the \"backup\""
const comment = /-m comment --comment (?:"(?:\\.|[^"\\])*"|\S+)/g;
// -p tcp --dport 80 -j DNAT --to-destination 10.0.0.9
const ruleParts = /^(.*?)(?:^| )-([jg]) (\S+)(.*)$/;
// The -m multiport of `-m multiport --dports 80,443`, which tests nothing by itself
const moduleName = /(?<=^| )-m \S+(?= (?:! )?--)|-m (?:tcp|udp)\b/g;
// ! -s 10.0.0.0/8 or --syn
const option = /(! )?(-\S+)(?: ([^-!\s]\S*))?/g;

export function parseIptables(lines: readonly string[]): readonly Chain[] {
  const chains = new Map<string, Chain>();
  let table = '';
  for (const line of lines) {
    if (line.startsWith('*')) table = line.slice(1);
    const parsed = parseIptablesLine(line);
    if (parsed === undefined) continue;
    const key = `${table} ${parsed.chain}`;
    if ('clause' in parsed) chains.get(key)?.rules.push(...listDecidingRules([parsed.clause]));
    else
      chains.set(key, { ...parsed.head, tool: 'iptables', table, name: parsed.chain, rules: [] });
  }
  return [...chains.values()];
}

/** Reads `:INPUT DROP [0:0]` or `-A INPUT -p tcp -j ACCEPT`. */
export function parseIptablesLine(line: string): IptablesLine | undefined {
  const [, kind, chain = '', rest = ''] = /^(:|-A )(\S+) (.*)$/.exec(line) ?? [];
  if (kind === undefined) return undefined;
  if (kind !== ':') return { chain, clause: parseRule(rest) };
  // Only the built-in chains have a policy, and they are named after their hooks.
  const hook = rest.startsWith('-') ? '' : chain.toLowerCase();
  return { chain, head: { hook, dropsByPolicy: rest.startsWith('DROP') } };
}

/** A target such as LOG becomes a jump to a chain that does not exist, and so decides nothing. */
function parseAction(how: string | undefined, target: string, options: string): Clause['action'] {
  if (how === undefined) return 'none';
  if (options.includes('--notrack')) return 'alter';
  return actions[target] ?? (how === 'j' ? 'jump' : 'goto');
}

function parseRule(text: string): Clause {
  const bare = text.replaceAll(comment, '');
  const [, tests = bare, how, target = '', options = ''] = ruleParts.exec(bare) ?? [];
  const conditions: Condition[] = [];
  const unread: string[] = [];
  const found = tests.replaceAll(moduleName, '').matchAll(option);
  for (const [whole, not, name = '', value = ''] of found) {
    const field = fields[name];
    if (field) conditions.push(createCondition(field, value.split(','), not !== undefined));
    else unread.push(whole);
  }
  const [, kind, to] = /--to-(destination|ports) (\S+)/.exec(options) ?? [];
  return {
    text,
    conditions,
    unread: unread.join(' '),
    action: parseAction(how, target, options),
    target: kind === 'ports' ? `:${to}` : (to ?? target),
    isLimited: /-m \w*limit\b/.test(tests),
  };
}
