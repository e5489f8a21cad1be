// Changes of links and addresses.
import { type Change, formatDiff, mentions, quoteWords, ties } from '../model/change.ts';
import { readOption } from '../network/routes.ts';
import {
  type ChangedFact,
  type Context,
  coversPeer,
  diffFacts,
  pairFacts,
  splitWords,
} from './context.ts';
import { reasons } from './guards.ts';
import { listPeerDevices } from './routing.ts';
import { addSavedLines, leaveToNetworkManager } from './saved.ts';

// `mtu 9000` of ifupdown, or `MTUBytes=9000` of networkd
const mtuSetting = /^mtu(?:bytes)?\b/i;
// ip link set eth0 mtu 9000
const linkCommand = /\bip link set .*\b(?:mtu|arp)\b/;

function isSavedLink([device, from, to]: ChangedFact, line: string): boolean {
  if (!mtuSetting.test(line)) return linkCommand.test(line) && mentions(line, device);
  return [from, to].some((state) => mentions(line, readOption(state, 'mtu') ?? ''));
}

function describeLink(context: Context, fact: ChangedFact): Change {
  const [device, from, to] = fact;
  const set = (state: string) =>
    quoteWords('ip', 'link', 'set', 'dev', device, ...splitWords(state));
  const foreign: Change = {
    subject: 'interface',
    object: 'interfaces',
    what: `link ${device}`,
    diff: formatDiff([from], [to]),
    tie: ties.none,
    remedy: { reason: reasons.foreign, command: `sudo ${set(from)}` },
  };
  if (!listPeerDevices(context).includes(device)) return foreign;
  const look = quoteWords('cat', `/sys/class/net/${device}/mtu`, `/sys/class/net/${device}/flags`);
  const hasOtherMtu = readOption(from, 'mtu') !== readOption(to, 'mtu');
  const change: Change = {
    ...foreign,
    tie: ties.likely,
    why: "the service's packets pass it",
    remedy: hasOtherMtu
      ? { reason: 'other traffic on the interface may need its MTU', command: `sudo ${set(from)}` }
      : { steps: [{ run: set(from), undo: set(to), look }], needsRestart: false },
  };
  const saved = addSavedLines(context, change, (line) => isSavedLink(fact, line));
  return leaveToNetworkManager(context, saved, [device]);
}

export function compareLinks(context: Context): readonly Change[] {
  return pairFacts(context, 'link', ' ').map((fact) => describeLink(context, fact));
}

/** `fact` is such as `10.0.0.1/24 dev eth0`. */
function describeAddress(context: Context, fact: string, isNew: boolean): Change {
  const address = fact.replace(/\/.*/, '');
  // A further address on the peers' link leaves their route as it is, and only hurts if it is a peer's own.
  const isAlias = isNew && listPeerDevices(context).includes(readOption(fact, 'dev') ?? '');
  const isTied =
    coversPeer(context, isAlias ? address : fact) || mentions(context.settings, address);
  return {
    subject: 'interface',
    object: 'interfaces',
    what: 'address',
    keys: [fact],
    diff: isNew ? formatDiff([], [fact]) : formatDiff([fact], []),
    isAboutAddresses: true,
    tie: isTied ? ties.blocking : ties.none,
    why: isTied ? 'in the network of the service' : undefined,
    clues: [address],
    remedy: {
      reason: 'another host or program may use the address',
      command: `sudo ip address ${isNew ? 'del' : 'add'} ${fact}`,
    },
  };
}

export function compareAddresses(context: Context): readonly Change[] {
  const { removed, added } = diffFacts(context, 'address');
  return [
    ...removed.map((fact) => describeAddress(context, fact, false)),
    ...added.map((fact) => describeAddress(context, fact, true)),
  ];
}
