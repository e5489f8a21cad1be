// Changes of the packet filter and of IPsec policies. They are named and never taken back, because that could widen access.
import { type Change, formatDiff, groupBy, ties } from '../model/change.ts';
import { type Clause, createCondition, type Field, type Packet } from '../network/packet.ts';
import { type Context, coversNumber, coversPeer, findNetworks } from './context.ts';
import { reasons } from './guards.ts';
import { listRulesetLines, type RulesetLine } from './ruleset.ts';
import { canMatch, listTraffic, type Traffic } from './traffic.ts';

type ChangedLine = RulesetLine & { readonly isNew: boolean };

const listCommands = {
  nft: 'sudo nft --handle list ruleset',
  iptables: 'sudo iptables-save',
  xfrm: 'sudo ip xfrm policy',
} as const;
const hookDirections: Readonly<Record<string, readonly Packet['direction'][]>> = {
  prerouting: ['in'],
  input: ['in'],
  forward: [],
  output: ['out'],
  postrouting: ['out'],
};
const hinderingActions: readonly Clause['action'][] = ['drop', 'forward', 'queue', 'alter'];
const selectingFields: readonly Field[] = ['saddr', 'daddr', 'sport', 'dport'];

// The 5432 of `ct original proto-dport 5432`, or of an IPsec policy's `dport 5432`
const unreadPorts = /[sd]ports? (!= )?(\{.*?\}|\S+)/;
// tcp flags fin,syn, an unknown @set or log, as in the rules against odd packets that most firewalls have
const routineRule = /@|flags|icmp|\blog\b/i;

/** Returns the directions in which the service's packets may come to the line. */
function listDirections({ hook, chain }: RulesetLine): readonly Packet['direction'][] {
  // A chain such as ufw-user-forward is named after the hook from which packets come to it.
  const namedHook = /forward|input|output/.exec(chain.toLowerCase())?.[0] ?? '';
  return hookDirections[hook || namedHook] ?? ['in', 'out'];
}

/** Returns whether packets may fare worse with this new clause, or without this removed one. Other chains count by their names. */
function mayHinder({ action, target, isLimited }: Clause, isNew: boolean): boolean {
  if (!isNew) return action === 'accept' || /accept/i.test(target);
  return hinderingActions.includes(action) || isLimited || /drop|reject|limit/i.test(target);
}

/** Returns whether the conditions that the parser does not understand name only other ports or networks. */
function namesOnlyOthers(context: Context, unread: string): boolean {
  const [, not, ports] = unreadPorts.exec(unread) ?? [];
  if (ports && coversNumber(context.ports, ports) === Boolean(not)) return true;
  const isNegated = /addr !=|! -/.test(unread);
  return findNetworks(unread).length > 0 && !isNegated && !coversPeer(context, unread);
}

function meetsService(traffic: Traffic, line: RulesetLine, clause: Clause): boolean {
  const conditions = line.table.startsWith('ip6 ')
    ? [...clause.conditions, createCondition('family', ['ipv6'])]
    : clause.conditions;
  return listDirections(line).some((direction) => canMatch(traffic, direction, conditions));
}

function findClauseTie(
  context: Context,
  traffic: Traffic,
  line: ChangedLine,
  clause: Clause,
): number {
  if (!mayHinder(clause, line.isNew) || namesOnlyOthers(context, clause.unread)) return ties.none;
  if (!meetsService(traffic, line, clause)) return ties.none;
  // Such a rule stops nothing by itself: the lines after it, or the other chain, decide.
  const passesOn = line.tool === 'nft' && ['accept', 'jump'].includes(clause.action);
  if (line.isNew && passesOn) return ties.remote;
  const singlesOut =
    clause.conditions.some(({ field }) => selectingFields.includes(field)) ||
    unreadPorts.test(clause.unread) ||
    findNetworks(clause.text).length > 0;
  if (singlesOut) return ties.blocking;
  return routineRule.test(clause.text) ? ties.remote : ties.applied;
}

function findTie(context: Context, traffic: Traffic, line: ChangedLine): number {
  if (line.isInSet) {
    const isListed = coversPeer(context, line.text) || coversNumber(context.ports, line.text);
    return isListed ? ties.likely : ties.none;
  }
  const clauseTies = line.parse().map((clause) => findClauseTie(context, traffic, line, clause));
  return Math.max(ties.none, ...clauseTies);
}

function listChangedLines({ before, now }: Context): readonly ChangedLine[] {
  const old = listRulesetLines(before);
  const present = listRulesetLines(now);
  const listMissing = (lines: readonly RulesetLine[], others: readonly RulesetLine[]) => {
    const known = new Set(others.map(({ label }) => label));
    return lines.filter(({ label }) => !known.has(label));
  };
  return [
    ...listMissing(old, present).map((line) => ({ ...line, isNew: false })),
    ...listMissing(present, old).map((line) => ({ ...line, isNew: true })),
  ];
}

/** Returns at most two changes: the lines that can match the service's packets, and all others. */
export function compareFirewall(context: Context): readonly Change[] {
  const changed = listChangedLines(context);
  if (changed.length === 0) return [];
  const traffic = listTraffic(context);
  const lines = changed.map((line) => ({ ...line, tie: findTie(context, traffic, line) }));
  const groups = groupBy(lines, ({ tie }) =>
    tie >= ties.applied ? 'rules for the service' : 'other rules',
  );
  return [...groups].map(([what, group]) => {
    const listLabels = (isNew: boolean) =>
      group.filter((line) => line.isNew === isNew).map(({ label }) => label);
    const diff = formatDiff(listLabels(false), listLabels(true));
    const tie = Math.max(...group.map((line) => line.tie));
    return {
      subject: 'firewall',
      object: 'firewall',
      what,
      keys: diff,
      diff,
      tie,
      why: tie >= ties.applied ? "matches the service's ports or peers" : undefined,
      remedy: { reason: reasons.access, command: listCommands[group[0].tool] },
    };
  });
}
