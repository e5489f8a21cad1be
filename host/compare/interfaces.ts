// Changes of links, addresses and traffic shaping.
import {
  type Change,
  formatDiff,
  groupBy,
  mentions,
  quoteWords,
  type Step,
  ties,
} from '../model/change.ts';
import { listFacts } from '../model/snapshot.ts';
import { type Context, coversPeer, diffFacts, pairFacts, splitWords } from './context.ts';
import { reasons } from './guards.ts';
import { listPeerDevices, readOption } from './routes.ts';
import { addSavedLines } from './saved.ts';

const why = "the service's packets pass it";

export function compareLinks(context: Context): readonly Change[] {
  return pairFacts(context, 'link', ' ').map(([device, from, to]) => {
    const set = (state: string) =>
      quoteWords('ip', 'link', 'set', 'dev', device, ...splitWords(state));
    const common = { object: 'interfaces', what: `link ${device}`, diff: formatDiff([from], [to]) };
    if (!listPeerDevices(context).includes(device))
      return {
        ...common,
        tie: ties.none,
        remedy: { reason: reasons.foreign, command: `sudo ${set(from)}` },
      };
    const remedy = { steps: [{ run: set(from), undo: set(to) }], needsRestart: false };
    return addSavedLines(context, { ...common, tie: ties.likely, why, remedy }, (line) =>
      /^mtu(?:bytes)?\b/i.test(line)
        ? [from, to].some((state) => mentions(line, readOption(state, 'mtu') ?? ''))
        : /\bip link set .*\b(?:mtu|arp)\b/.test(line) && mentions(line, device),
    );
  });
}

export function compareAddresses(context: Context): readonly Change[] {
  const { removed, added } = diffFacts(context, 'address');
  return [...removed, ...added].map((line) => {
    const isNew = added.includes(line);
    const address = line.replace(/\/.*/, '');
    const isAlias = isNew && listPeerDevices(context).includes(readOption(line, 'dev') ?? '');
    const isTied =
      coversPeer(context, isAlias ? address : line) || mentions(context.settings, address);
    return {
      object: 'interfaces',
      what: 'address',
      keys: [line],
      diff: [`${isNew ? '+' : '-'} ${line}`],
      ...(isTied
        ? { tie: ties.blocking, why: 'in the network of the service' }
        : { tie: ties.none }),
      clues: [address],
      remedy: {
        reason: 'another host or program may use the address',
        command: `sudo ip address ${isNew ? 'del' : 'add'} ${line}`,
      },
    };
  });
}

/** The command for a line of `tc … show`, where that line says all that is needed to set it again. */
function writeShaping(line: string, verb: 'replace' | 'del'): string | undefined {
  const [, device = '', type = '', id = '', parent = '', options = ''] =
    /^(\S+) (?:qdisc(?= netem| tbf| [pb]fifo )|class(?= htb)) (\w+) (\S+) (root|parent \S+) (.*)/.exec(
      line,
    ) ?? [];
  if (device === '') return undefined;
  const place =
    type === 'htb'
      ? [
          'class',
          verb,
          'dev',
          device,
          'parent',
          readOption(parent, 'parent') ?? id.replace(/:.*/, ':'),
          'classid',
          id,
        ]
      : ['qdisc', verb, 'dev', device, ...splitWords(parent), 'handle', id];
  const settings = splitWords(
    options
      .replace(/leaf \S+/, '')
      .replace(/\blat /, 'latency ')
      .replace(/(\d)p\b/, '$1'),
  );
  return quoteWords('tc', ...place, ...(verb === 'del' ? [] : [type, ...settings]));
}

function planShaping(removed: readonly string[], added: readonly string[]): readonly Step[] {
  const nameLine = (line: string) => splitWords(line).slice(0, 4).join(' ');
  return added.flatMap((line) => {
    const old = removed.find((one) => nameLine(one) === nameLine(line));
    const hasChildren = added.some(
      (one) => one.includes(' qdisc ') && one.includes(` parent ${splitWords(line)[3]}`),
    );
    if (old === undefined && (hasChildren || !/qdisc (?:netem|tbf)/.test(line))) return [];
    const [run, undo] = [
      old ? writeShaping(old, 'replace') : writeShaping(line, 'del'),
      writeShaping(line, 'replace'),
    ];
    return run && undo && run !== undo ? { run, undo } : [];
  });
}

/** Whether a filter or the default sends the service's packets to this class. Filters show their values in hex. */
function reachesClass({ now, ports, peers }: Context, id: string): boolean {
  const toHex = (number: string, digits: number) =>
    Number(number).toString(16).padStart(digits, '0');
  const values = [
    ...ports.map((port) => toHex(port, 4)),
    ...peers.map((peer) =>
      peer
        .split('.')
        .map((byte) => toHex(byte, 2))
        .join(''),
    ),
  ];
  const text = listFacts(now, 'shaping').join('\n');
  return (
    mentions(text, `default 0x${id.replace(/.*:/, '')}`) ||
    text
      .split(' filter ')
      .some(
        (filter) =>
          mentions(filter, `flowid ${id}`) && values.some((value) => filter.includes(value)),
      )
  );
}

export function compareShaping(context: Context): readonly Change[] {
  const { removed, added } = diffFacts(context, 'shaping');
  return [...groupBy([...removed, ...added], (line) => line.replace(/ .*/, ''))].map(
    ([device, lines]) => {
      const [from, to] = [
        lines.filter((line) => removed.includes(line)),
        lines.filter((line) => added.includes(line)),
      ];
      const readClass = (line: string) =>
        readOption(line, 'class htb') ?? readOption(line, 'parent') ?? '';
      const met = to.filter(
        (line) =>
          /qdisc (?:netem|tbf|cake|[pb]fifo) \S+ root|qdisc ingress/.test(line) ||
          (/ (?:class htb|qdisc) /.test(line) && reachesClass(context, readClass(line))),
      );
      const common = {
        object: 'shaping',
        what: `traffic on ${device}`,
        diff: formatDiff(from, to),
        identity: met,
      };
      const command = `sudo tc -s qdisc show dev ${device}`;
      if (met.length === 0 || !listPeerDevices(context).includes(device))
        return { ...common, tie: ties.none, remedy: { reason: reasons.foreign, command } };
      const steps = planShaping(from, met);
      const remedy =
        steps.length > 0
          ? { steps, needsRestart: false }
          : {
              reason: 'other traffic may share it, and it could not be set up again exactly',
              command,
            };
      return addSavedLines(
        context,
        { ...common, tie: ties.likely, why, remedy },
        (saved) =>
          /\btc (?:qdisc|class)/.test(saved) &&
          mentions(saved, device) &&
          met.some((line) => mentions(saved, readOption(line, 'class htb|qdisc') ?? '')),
      );
    },
  );
}
