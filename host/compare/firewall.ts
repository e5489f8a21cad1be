// Changes of the packet filter and of IPsec policies. They are named and never taken back, because that could widen access.
import { type Change, formatDiff, groupBy, subtract, ties } from '../model/change.ts';
import { listFacts, type Snapshot } from '../model/snapshot.ts';
import { type Context, coversPeer, coversPort, findNetworks } from './context.ts';
import { reasons } from './guards.ts';
import { listPeerDevices, readOption } from './routes.ts';

/** Each with its table and chain, and without its comment. */
function listRules(snapshot: Snapshot): readonly string[] {
  let [table, chain] = ['', ''];
  return listFacts(snapshot, 'firewall').flatMap((line) => {
    if (/^(?:table |\*)/.test(line)) [table, chain] = [line.replace(/^table | \{.*/g, ''), ''];
    else if (/^(?:chain|set|map) /.test(line)) chain = line.replace(/^chain | \{.*/g, '');
    else if (!/^(?:\}|COMMIT|$)|policy accept/.test(line))
      return `${table} ${chain}: ${line.replace(/ (?:--)?comment ".*?"| expires \w+/g, '')}`;
    return [];
  });
}

function weighLine(context: Context, line: string): number {
  const rule = line.slice(line.indexOf(': ') + 2);
  const isNew = line.startsWith('+');
  if (/ set \S+: /.test(line))
    return coversPeer(context, rule) || coversPort(context, rule) ? ties.likely : ties.none;
  const hinders = isNew
    ? /drop|reject|[ds]nat|redirect|masquerade| set |limit|notrack|queue|tmpl|action block/i
    : /accept/i;
  if (!hinders.test(rule) || /forward\S*: |-A FORWARD/i.test(line)) return ties.none;
  if (isNew && /accept$|jump \S+$/.test(rule)) return ties.remote;
  const [, not, ports] = /[sd]ports? (!= )?(\{.*?\}|\S+)/.exec(rule) ?? [];
  const device = readOption(rule, '[io]if(?:name)?|-[io]')?.replaceAll('"', '');
  const hasAddress = findNetworks(rule).length > 0;
  if (ports && coversPort(context, ports) === Boolean(not)) return ties.none;
  if (hasAddress && !coversPeer(context, rule) && !/addr !=|! -[sd]|nat/i.test(rule))
    return ties.none;
  if (device && device !== '!=' && !listPeerDevices(context).includes(device)) return ties.none;
  if (ports || hasAddress) return ties.blocking;
  return /icmp|invalid|@|flags|\blog\b/i.test(rule) ? ties.remote : ties.applied;
}

export function compareFirewall(context: Context): readonly Change[] {
  const [from, to] = [listRules(context.before), listRules(context.now)];
  const lines = formatDiff(subtract(from, to), subtract(to, from));
  const groups = groupBy(lines, (line) =>
    weighLine(context, line) >= ties.applied ? 'rules for the service' : 'other rules',
  );
  return [...groups].map(([what, diff]) => {
    const tie = Math.max(...diff.map((line) => weighLine(context, line)));
    return {
      ...{ object: 'firewall', what, keys: diff, diff, tie },
      why: tie >= ties.applied ? "matches the service's ports or peers" : undefined,
      remedy: {
        reason: reasons.access,
        command: diff[0].includes(' xfrm ')
          ? 'sudo ip xfrm policy'
          : diff[0].includes(' *')
            ? 'sudo iptables-save'
            : 'sudo nft --handle list ruleset',
      },
    };
  });
}
