// The exceptions for the blocked packets of one table, in the language of the tool that owns it. Pure.
import { isIPv6 } from 'node:net';
import * as shlex from 'shlex';
import { appendLines, type Block, EditConflict, policyRule } from '../../../../host/index.ts';

export type FirewallSurvey = {
  /** The rules in effect. */
  readonly nftables: string;
  readonly iptables: string;
  readonly hasIptables: boolean;
  /** An active service that generates the rules. */
  readonly manager: string | undefined;
  /** What the tool's own service loads at boot, with all that it includes. Empty if it loads nothing. */
  readonly file: string;
  readonly saved: string;
  /** Another file that seems to load the table. */
  readonly mention: string | undefined;
};

/** Shell commands for root. `remove` can be repeated. */
type Exception = { readonly add: string; readonly remove: string; readonly line?: string };

export type FirewallPlan = {
  readonly exceptions: readonly Exception[];
  /** Where they are saved; null if the blocking chain is not saved either. */
  readonly file: string | null;
  /** If set, the exceptions are only a proposal for this owner. */
  readonly foreignOwner?: string | undefined;
};

const ownersByName = Object.entries({
  firewalld: /firewalld/,
  fail2ban: /f2b-|fail2ban/,
  CrowdSec: /crowdsec/i,
  SSHGuard: /sshguard/,
  Docker: /docker/i,
  Kubernetes: /\b(kube-|cali|cilium|cni-)/i,
  Tailscale: /\bts-/,
});

export function planExceptions(
  blocks: readonly [Block, ...Block[]],
  survey: FirewallSurvey,
): FirewallPlan {
  const [first] = blocks;
  const isUfws = ({ tool, table, chain, rule }: Block) =>
    `${tool} ${table}` === 'iptables filter' &&
    survey.iptables.includes('-j ufw-user-input') &&
    (rule === policyRule || chain.startsWith('ufw-'));
  const own = blocks.filter((one) => one.table === first.table && isUfws(one) === isUfws(first));
  const planDirectly = first.tool === 'nft' ? planNft : planIptables;
  const plan = isUfws(first) ? planUfw(own, survey) : planDirectly(own, first.table, survey);
  const isNamed = (pattern: RegExp) => own.some((one) => pattern.test(`${one.table} ${one.chain}`));
  const foreignOwner =
    ownersByName.find(([, pattern]) => isNamed(pattern))?.[0] ??
    (own.some(isDeliberate) ? 'whoever wrote its comment' : survey.manager) ??
    plan.foreignOwner ??
    (plan.file === null ? survey.mention : undefined);
  const exceptions = foreignOwner === 'firewalld' ? own.flatMap(proposeRichRule) : plan.exceptions;
  const distinct = [...new Map(exceptions.map((one) => [one.add, one])).values()];
  return { file: plan.file, exceptions: distinct, foreignOwner };
}

/** A rule that drops certain addresses and says why may be a quarantine. */
function isDeliberate({ rule }: Block): boolean {
  return [/comment /, /[sd]addr [^!]|(?<!! )-[sd] /, /\b(drop|reject)\b/i].every((sign) =>
    sign.test(rule),
  );
}

/** Anybody can send from a port, so a reply must belong to a connection. */
function describeMatch({ kind, packet }: Block) {
  const [end, port] = [
    packet.direction === 'in' ? 's' : 'd',
    kind === 'reply' ? 'sport' : 'dport',
  ] as const;
  const address = packet[`${end}addr`];
  return { end, address, port: `${port} ${packet[port]}`, isReply: kind === 'reply' };
}

function planNft(blocks: readonly Block[], table: string, survey: FirewallSurvey): FirewallPlan {
  const body = findTable(survey.saved, table);
  const folder = blocks.every(
    ({ rule, chain }) => rule === policyRule && chain === blocks[0]?.chain,
  )
    ? findInclude(body ?? '', blocks[0]?.chain ?? '')
    : undefined;
  const exceptions = blocks.map((block) => {
    const { end, address, port, isReply } = describeMatch(block);
    const match = `${isIPv6(address) ? 'ip6' : 'ip'} ${end}addr ${address} ${block.packet.protocol} ${port}`;
    const rule = `${match}${isReply ? ' ct state established' : ''} accept comment "engram"`;
    const chain = `${table} ${block.chain}`;
    const handles = `nft -a list chain ${shlex.quote(chain)} | grep -F -m 1 ${shlex.quote(rule)} | sed 's/.* //'`;
    return {
      add: `nft ${shlex.quote(`${folder ? 'add' : 'insert'} rule ${chain} ${rule}`)}`,
      remove: `for handle in $(${handles}); do nft delete rule ${shlex.quote(chain)} handle "$handle"; done`,
      // The file must still load after somebody has deleted the chain from it.
      line: folder ? rule : `add table ${table}; add chain ${chain}; insert rule ${chain} ${rule}`,
    };
  });
  const file = body === undefined ? null : (folder?.replace('*', 'engram-peers') ?? survey.file);
  // iptables saves a rule that it cannot read as one that accepts everything.
  const isOfIptables = survey.hasIptables && /^ip6? (filter|nat|mangle|raw|security)$/.test(table);
  const live = findTable(survey.nftables, table) ?? '';
  if (isOfIptables && /chain [A-Z]+ /.test(live))
    return {
      exceptions: [],
      file,
      foreignOwner: table.startsWith('ip6') ? 'ip6tables' : 'iptables',
    };
  const program = /# progname (\S+)/.exec(live)?.[1] ?? 'a running program';
  return { exceptions, file, foreignOwner: /^\tflags .*owner/m.test(live) ? program : undefined };
}

/** All text that follows a mention of the table, up to the next table. */
function findTable(text: string, table: string): string | undefined {
  const parts = text.split(/^\s*(?:add |create )?table\s+/m).filter((part) => {
    const [, family = 'ip', name] = /^(?:(ip6?|inet)\s+)?([^\s{;]+)/.exec(part) ?? [];
    return `${family} ${name}` === table;
  });
  return parts.length === 0 ? undefined : parts.join('\n');
}

/** The pattern of the files that the chain includes as its last statement. */
function findInclude(table: string, chain: string): string | undefined {
  const body = table.split(/\bchain\s+/).find((part) => part.split(/[\s{]/)[0] === chain) ?? '';
  const flat = body.slice(body.indexOf('{') + 1).replaceAll(/\{[^{}]*\}/g, '');
  return /^[^}]*include\s+"(\/[\w./-]+\/\*[\w.]*)"\s*\}/.exec(flat)?.[1];
}

function planIptables(
  blocks: readonly Block[],
  table: string,
  { file, saved }: FirewallSurvey,
): FirewallPlan {
  const part = saved.split(/^\*/m).find((one) => one.split(/\s/)[0] === table) ?? '';
  const exceptions = blocks.map((block): Exception => {
    const { end, address, port, isReply } = describeMatch(block);
    const state = isReply ? ' -m conntrack --ctstate ESTABLISHED' : '';
    const rule = `-${end} ${address} -p ${block.packet.protocol} --${port}${state} -m comment --comment engram -j ACCEPT`;
    const call = (verb: string) =>
      `iptables -w -t ${shlex.quote(table)} ${verb} ${shlex.quote(block.chain)} ${rule}`;
    return {
      add: call('-I'),
      remove: `if ${call('-C')}; then ${call('-D')}; fi`,
      ...(part.includes(`\n:${block.chain} `) && { line: `-A ${block.chain} ${rule}` }),
    };
  });
  return { exceptions, file: exceptions.some(({ line }) => line) ? file : null };
}

function planUfw(blocks: readonly Block[], { iptables }: FirewallSurvey): FirewallPlan {
  const file = '/etc/ufw/user.rules';
  if (blocks.some(({ chain, kind }) => kind === 'reply' || chain.startsWith('ufw-before')))
    return { exceptions: [], file, foreignOwner: '/etc/ufw/before.rules' };
  // ufw would skip such an exception, and its removal would take the older rule.
  const hasTwin = blocks.some(({ packet: { saddr, daddr, protocol, dport } }) =>
    iptables.includes(
      `-s ${saddr}/32 -d ${daddr}/32 -p ${protocol} -m ${protocol} --dport ${dport} `,
    ),
  );
  if (hasTwin) return { exceptions: [], file, foreignOwner: file };
  const exceptions = blocks.map(({ packet: { direction, protocol, saddr, daddr, dport } }) => {
    const rule = `allow ${direction} proto ${protocol} from ${saddr} to ${daddr} port ${dport} comment engram`;
    return { add: `ufw prepend ${rule}`, remove: `ufw delete ${rule}` };
  });
  return { exceptions, file };
}

function proposeRichRule({ kind, packet }: Block): readonly Exception[] {
  if (kind === 'reply' || packet.direction === 'out') return [];
  const { saddr, dport, protocol } = packet;
  const rule = `'rule priority=-1 family=ipv${isIPv6(saddr) ? 6 : 4} source address=${saddr} port port=${dport} protocol=${protocol} accept'`;
  return ['firewall-cmd', 'firewall-cmd --permanent'].map((call) => ({
    add: `${call} --add-rich-rule ${rule}`,
    remove: `${call} --remove-rich-rule ${rule}`,
  }));
}

/** Adds lines to the text of a saved file, and changes none. */
export function saveLines(text: string, { tool, table }: Block, lines: readonly string[]): string {
  if (tool === 'nft') return lines.reduce(appendLines, text);
  const old = text.split('\n');
  const start = old.findIndex((line) => line.trim() === `*${table}`);
  const end = old.findIndex((line, at) => at > start && /^(-|\[|COMMIT)/.test(line));
  if (start < 0 || end < 0) throw new EditConflict(`has no table ${table}`);
  const place = old.findLastIndex((line, at) => at < end && /^[:*]/.test(line)) + 1;
  return old
    .toSpliced(place, 0, ...lines.filter((line) => !old.includes(line)).reverse())
    .join('\n');
}
