// Reads the recorded firewall line by line: the output of nft, that of iptables-save, and the IPsec policies.
import { listFacts, type Snapshot } from '../model/snapshot.ts';
import { parseIptablesLine } from '../network/iptables.ts';
import { parseNftHook, parseNftRule, parseNftSets } from '../network/nftables.ts';
import type { Clause } from '../network/packet.ts';

export type RulesetLine = {
  readonly tool: 'nft' | 'iptables' | 'xfrm';
  /** The line after its table and chain, and without its comment. That identifies it from one record to the next. */
  readonly label: string;
  /** The line alone, without its comment. */
  readonly text: string;
  /** For nft, the name begins with the family. */
  readonly table: string;
  readonly chain: string;
  /** The hook of its chain. It is empty if only other chains lead there. */
  readonly hook: string;
  /** The line belongs to a named set, and not to a chain. */
  readonly isInSet: boolean;
  /** Returns what the line does to packets. Only changed lines need that, and a firewall can have thousands. */
  readonly parse: () => readonly Clause[];
};

/** The lines of one chain, set or map of nft, or of a whole table of the other tools. */
type Section = { readonly table: string; readonly name: string; readonly lines: string[] };

// comment "ssh" or expires 59m, which do not change what a line does
const remark = / (?:--)?comment ".*?"| expires \w+/g;
// The end of a block, and the head of a chain that lets everything pass
const inertLine = /^(?:\}|COMMIT|$)|policy accept/;

function splitSections(snapshot: Snapshot): readonly Section[] {
  const sections: Section[] = [{ table: '', name: '', lines: [] }];
  for (const line of listFacts(snapshot, 'firewall')) {
    const last = sections.at(-1);
    if (/^(?:table |\*)/.test(line))
      sections.push({ table: line.replace(/^table | \{.*/g, ''), name: '', lines: [] });
    else if (/^(?:chain|set|map) /.test(line))
      sections.push({
        table: last?.table ?? '',
        name: line.replace(/^chain | \{.*/g, ''),
        lines: [],
      });
    else last?.lines.push(line);
  }
  return sections;
}

/** A policy is a rule without conditions. */
function createPolicy(text: string, drops: boolean): Clause {
  const action = drops ? 'drop' : 'accept';
  return { text, conditions: [], unread: '', action, target: '', isLimited: false };
}

/** No condition of an IPsec policy is understood. One with a template or a block keeps plain packets from passing. */
function parseXfrmPolicy(text: string): Clause {
  const action = /tmpl|action block/.test(text) ? 'drop' : 'none';
  return { text, conditions: [], unread: text, action, target: '', isLimited: false };
}

type Reading = Pick<RulesetLine, 'tool' | 'chain' | 'hook' | 'parse'>;

function readIptablesLine(text: string): Reading {
  const parsed = parseIptablesLine(text);
  const chain = parsed?.chain ?? '';
  const hook = /^(?:PREROUTING|INPUT|FORWARD|OUTPUT|POSTROUTING)$/.test(chain)
    ? chain.toLowerCase()
    : '';
  const parse = () => {
    if (parsed === undefined) return [];
    if ('clause' in parsed) return [parsed.clause];
    return parsed.head.hook === '' ? [] : [createPolicy(text, parsed.head.dropsByPolicy)];
  };
  return { tool: 'iptables', chain, hook, parse };
}

export function listRulesetLines(snapshot: Snapshot): readonly RulesetLine[] {
  const setsByTable = parseNftSets(snapshot.facts.get('firewall') ?? []);
  return splitSections(snapshot).flatMap(({ table, name, lines }) => {
    const { hook } = parseNftHook(lines.join('\n'));
    const parseNftLine = (text: string) =>
      parseNftHook(text).dropsByPolicy
        ? [createPolicy(text, true)]
        : parseNftRule(text, setsByTable.get(table) ?? new Map());
    const readLine = (text: string): Reading => {
      if (table.startsWith('*')) return readIptablesLine(text);
      if (table === 'xfrm')
        return { tool: 'xfrm', chain: '', hook: '', parse: () => [parseXfrmPolicy(text)] };
      return { tool: 'nft', chain: name, hook, parse: () => parseNftLine(text) };
    };
    return lines
      .filter((text) => !inertLine.test(text))
      .map((text) => ({
        ...readLine(text),
        label: `${table} ${name}: ${text.replace(remark, '')}`,
        text: text.replace(remark, ''),
        table,
        isInSet: name.startsWith('set '),
      }));
  });
}
