// Reads the output of `iptables-save`. What it does not know becomes a test without an answer. Pure.
import { type Chain, type Field, type Rule, testField, unknown } from './packet.ts';

const fields: Readonly<Record<string, Field>> = {
  ...{ '-s': 'saddr', '--src-range': 'saddr', '-d': 'daddr', '--dst-range': 'daddr' },
  ...{ '--sport': 'sport', '--sports': 'sport', '--dport': 'dport', '--dports': 'dport' },
  ...{ '-p': 'protocol', '-i': 'iif', '-o': 'oif', '--state': 'state', '--ctstate': 'state' },
  ...{ '--length': 'length', '--dst-type': 'destinationType', '--pkt-type': 'packetType' },
};
const verdicts: Readonly<Record<string, Rule['verdict']>> = {
  ...{ ACCEPT: 'accept', NFQUEUE: 'accept', DROP: 'drop', REJECT: 'drop', RETURN: 'return' },
  ...{ DNAT: 'forward', REDIRECT: 'forward' },
};

export function parseIptables(lines: readonly string[]): readonly Chain[] {
  const chains = new Map<string, Chain>();
  let table = '';
  for (const line of lines) {
    if (line.startsWith('*')) table = line.slice(1);
    const [, kind, name = '', rest = ''] = /^(:|-A )(\S+) (.*)$/.exec(line) ?? [];
    if (kind === '-A ') chains.get(`${table} ${name}`)?.rules.push(...parseRule(rest));
    if (kind !== ':') continue;
    chains.set(`${table} ${name}`, {
      ...{ tool: 'iptables', table, name, rules: [] },
      hook: rest.startsWith('-') ? '' : name.toLowerCase(),
      dropsByPolicy: rest.startsWith('DROP'),
    });
  }
  return [...chains.values()];
}

/** A target such as LOG becomes a jump to a chain that does not exist, and so decides nothing. */
function parseRule(text: string): readonly Rule[] {
  const bare = text.replaceAll(/-m comment --comment (?:"(?:\\.|[^"\\])*"|\S+)/g, '');
  const [, conditions = '', how, target = '', options = ''] =
    /^(.*?)(?:^| )-([jg]) (\S+)(.*)$/.exec(bare) ?? [];
  if (how === undefined) return [];
  const found = conditions
    .replaceAll(/(?<=^| )-m \S+(?= (?:! )?--)|-m (?:tcp|udp)\b/g, '')
    .matchAll(/(! )?(-\S+)(?: ([^-!\s]\S*))?/g);
  const tests = [...found].map(([, not, option = '', value = '']) => {
    const field = fields[option];
    return field ? testField(field, value.split(','), not !== undefined) : unknown;
  });
  const verdict = verdicts[target] ?? (how === 'j' ? 'jump' : 'goto');
  const [, kind, to] = /--to-(destination|ports) (\S+)/.exec(options) ?? [];
  return [{ text, tests, verdict, target: kind === 'ports' ? `:${to}` : (to ?? target) }];
}
