// Reads the output of `nft list ruleset`. What it does not know becomes a test without an answer. Pure.
import { type Chain, type Field, type Rule, type Test, testField, unknown } from './packet.ts';

type Sets = ReadonlyMap<string, string>;

const selectors: readonly (readonly [string, Field])[] = [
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
  pattern: new RegExp(
    String.raw`(?<=^| )(?<!(?:\.|\{|original|reply) )${selector} (?:(!=|[<>]=?) )?(\{.*?\}|(?!set )[\w"@:]\S*)`,
    'g',
  ),
}));
const remarks =
  /\b(?:comment ".*"|counter(?: name \S+)?|log(?: (?:prefix ".*?"|(?:level|group|flags) \S+))*)(?= |$)/g;
const ending =
  /(?:^| )(?:(accept|drop|return)|(jump|goto) (\S+)|(reject|queue)(?: .*)?|(?:dnat|redirect)(?: ip6?)? to (\S+).*)$/;

export function parseNftables(lines: readonly string[]): readonly Chain[] {
  const tables = lines.join('\n').matchAll(/^table ((?:ip6?|inet) \S+) \{.*\n([\s\S]*?)^\}/gm);
  return [...tables].flatMap(([, table = '', body = '']) => {
    const parts = [...body.matchAll(/^\t(set|chain) (\S+) \{.*\n([\s\S]*?)^\t\}/gm)];
    const sets = new Map(
      parts
        .filter(([, kind]) => kind === 'set')
        .map(([, , name, text = '']) => [
          `@${name}`,
          /elements = (\{[^}]*\})/.exec(text)?.[1] ?? '',
        ]),
    );
    return parts
      .filter(([, kind]) => kind === 'chain')
      .map(([, , name = '', text = '']) => ({
        tool: 'nft' as const,
        table,
        name,
        hook: /^\s*type \w+ hook (\w+)/m.exec(text)?.[1] ?? '',
        dropsByPolicy: /^\s*type .*policy drop;/m.test(text),
        rules: text.split('\n').flatMap((line) => parseRule(line, sets)),
      }));
  });
}

function parseRule(line: string, sets: Sets): readonly Rule[] {
  const text = line.replaceAll(/ packets \d+ bytes \d+/g, '').trim();
  const bare = text.replaceAll(remarks, '').replaceAll(/ +/g, ' ').trim();
  const [, selector, map] = /^(.*) vmap \{ (.*) \}$/.exec(bare) ?? [];
  const cases = map?.split(', ').map((one) => `${selector} ${one.replace(' : ', ' ')}`) ?? [bare];
  return cases.flatMap((one): readonly Rule[] => {
    const end = ending.exec(one);
    if (end === null ? one.includes(' vmap ') : end[4] === 'queue')
      return [{ text, tests: [unknown], verdict: 'accept', target: '' }];
    if (end === null) return [];
    const [, plain, jump, chain, reject, to] = end;
    const verdict = (plain ?? jump ?? (reject ? 'drop' : 'forward')) as Rule['verdict'];
    const tests = parseTests(one.slice(0, end.index), sets);
    return [{ text, tests, verdict, target: chain ?? to ?? '' }];
  });
}

function parseTests(text: string, sets: Sets): readonly Test[] {
  const tests: Test[] = [];
  // A field of a header implies its protocol.
  const headers = /(?:^| )(tcp|udp|icmp|icmpv6|igmp|sctp) (?:[sd]port|flags|type|code)\b/;
  const protocol = headers.exec(text)?.[1];
  if (protocol) tests.push(testField('protocol', [protocol]));
  const family = /(?:^| )(ip6?) /.exec(text)?.[1];
  if (family) tests.push(testField('family', [family === 'ip' ? 'ipv4' : 'ipv6']));
  let rest = text;
  for (const { field, pattern } of matches)
    rest = rest.replaceAll(pattern, (_, operator: string | undefined, value: string) => {
      const given = value.startsWith('@') ? sets.get(value) : value;
      tests.push(given === undefined ? unknown : compareField(field, operator, given));
      return '';
    });
  return rest.trim() === '' ? tests : [...tests, unknown];
}

function compareField(field: Field, operator: string | undefined, value: string): Test {
  if (operator === '>' || operator === '<=')
    return testField(field, [`0-${value}`], operator === '>');
  if (operator === '<' || operator === '>=')
    return testField(field, [`${value}-Infinity`], operator === '<');
  // An element may be followed by its timeout or comment.
  const elements = value.split(',').flatMap((one) => /[^\s{}]+/.exec(one)?.[0] ?? []);
  return testField(field, elements, operator === '!=');
}
