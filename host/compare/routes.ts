// Changes of routes, routing rules and static neighbours. Only those that packets to a peer meet are tied to the service.
import { isIP } from 'node:net';
import {
  type Change,
  formatDiff,
  mentions,
  quoteWords,
  type Step,
  subtract,
  ties,
} from '../model/change.ts';
import { listFacts, type Snapshot } from '../model/snapshot.ts';
import {
  type Context,
  containsAddress,
  coversPeer,
  coversPort,
  diffFacts,
  findNetworks,
  listAddresses,
  splitWords,
} from './context.ts';
import { reasons } from './guards.ts';
import { addSavedLines } from './saved.ts';

type Kind = 'route' | 'rule' | 'neighbour';

const barrier = /\b(?:blackhole|unreachable|prohibit)\b/;

export function readOption(line: string, name: string): string | undefined {
  return new RegExp(`(?:^| )(?:${name}) (\\S+)`).exec(line)?.[1];
}

const readTable = (line: string): string => readOption(line, 'table|lookup') ?? 'main';

function readDestination(route: string): string {
  if (/^\S+ (?:\w+ )?default/.test(route)) return route.startsWith('-4') ? '0.0.0.0/0' : '::/0';
  return findNetworks(route)[0] ?? '';
}

function appliesTo(context: Context, rule: string, peer: string): boolean {
  const [from = 'all', to, port, users] = ['from', 'to', '[sd]port', 'uidrange'].map((name) =>
    readOption(rule, name),
  );
  const uid = /\d+/.exec(listFacts(context.before, 'account')[0] ?? '')?.[0] ?? '';
  const matches =
    !/ (?:fwmark|iif|oif|tos) /.test(rule) &&
    (from === 'all' || listAddresses(context.now).some((own) => containsAddress(from, own))) &&
    (to === undefined || containsAddress(to, peer)) &&
    (port === undefined || coversPort(context, port)) &&
    (users === undefined || coversPort({ ...context, ports: [uid] }, users));
  return rule.startsWith(`-${isIP(peer)}`) && matches !== rule.includes(' not ');
}

/** The rules and routes that decide where packets to the peers go. */
function tracePeers(context: Context, snapshot: Snapshot): readonly string[] {
  const countBits = (route: string) => Number(readDestination(route).split('/')[1] ?? 128);
  const readMetric = (route: string) => Number(readOption(route, 'metric') ?? 0);
  const routes = listFacts(snapshot, 'route').toSorted(
    (left, right) => countBits(right) - countBits(left) || readMetric(left) - readMetric(right),
  );
  return context.peers.slice(0, 50).flatMap((peer) => {
    for (const rule of listFacts(snapshot, 'rule').filter((one) => appliesTo(context, one, peer))) {
      if (barrier.test(rule)) return [rule];
      const route = routes.find(
        (one) => readTable(one) === readTable(rule) && containsAddress(readDestination(one), peer),
      );
      if (route !== undefined) return [rule, route];
    }
    return [];
  });
}

export function listPeerDevices(context: Context): readonly string[] {
  return tracePeers(context, context.before).flatMap((line) => readOption(line, 'dev') ?? []);
}

function planRemoval(kind: Kind, line: string): Step {
  const words = splitWords(line.replace('PERMANENT', 'nud permanent'));
  const [family, rest] = kind === 'neighbour' ? [[], words] : [words.slice(0, 1), words.slice(1)];
  const write = (verb: string) => quoteWords('ip', ...family, kind, verb, ...rest);
  return { run: write('del'), undo: write(kind === 'rule' ? 'add' : 'replace') };
}

function isSavedAs(kind: Kind, live: string, saved: string): boolean {
  const target =
    kind === 'route' && / default/.test(live) ? 'default' : (findNetworks(live)[0] ?? 'rule');
  return (
    new RegExp(`\\bip (?:-\\S+ )*${kind.slice(0, 2)}`).test(saved) &&
    mentions(saved, target) &&
    readTable(saved) === readTable(live) &&
    barrier.exec(saved)?.[0] === barrier.exec(live)?.[0]
  );
}

function carriesOthers(context: Context, kind: Kind, line: string): boolean {
  const device = readOption(line, 'dev');
  if (kind === 'rule')
    return !context.peers.includes(readOption(line, 'to') ?? '') && !/port |uidrange/.test(line);
  return (
    device !== undefined &&
    !listPeerDevices(context).includes(device) &&
    !context.peers.includes(readDestination(line))
  );
}

function compareKind(context: Context, kind: Kind): readonly Change[] {
  const all = diffFacts(context, kind);
  if (all.added.length + all.removed.length === 0) return [];
  const [taken, takenBefore] = [
    tracePeers(context, context.now),
    tracePeers(context, context.before),
  ];
  const gateways = taken.flatMap((line) => readOption(line, 'via') ?? []);
  // A narrower route to the same link changes nothing.
  const readWay = (line: string) =>
    line.replace(/^\S+ [\da-f.:/]+ | (?:proto|scope|metric|src) \S+/g, '');
  const added = all.added.filter((line) =>
    kind === 'neighbour'
      ? coversPeer({ ...context, peers: [...context.peers, ...gateways] }, line)
      : taken.includes(line) && !takenBefore.some((old) => readWay(old) === readWay(line)),
  );
  const removed = all.removed.filter((line) =>
    kind === 'neighbour'
      ? added.some((one) => splitWords(one)[0] === splitWords(line)[0])
      : takenBefore.includes(line) && !barrier.test(line),
  );
  const object = kind === 'neighbour' ? 'neighbours' : 'routes';
  const others = formatDiff(subtract(all.removed, removed), subtract(all.added, added)).map(
    (line): Change => ({
      object,
      what: `${kind} to others`,
      keys: [line],
      diff: [line],
      tie: ties.none,
      remedy: { reason: reasons.foreign },
    }),
  );
  const lines = [...removed, ...added];
  if (lines.length === 0) return others;
  const steps = [
    ...added.map((line) => planRemoval(kind, line)),
    ...removed
      .map((line) => planRemoval(kind, line))
      .map(({ run, undo }) => ({ run: undo, undo: run })),
  ];
  const isShared = added.some((line) => carriesOthers(context, kind, line));
  const change: Change = {
    object,
    what: `${kind} to peers`,
    keys: lines,
    diff: formatDiff(removed, added),
    tie: ties.blocking,
    why: "the service's packets take it",
    remedy: isShared
      ? { reason: "it carries other people's traffic too", command: `sudo ${steps[0]?.run}` }
      : { steps, needsRestart: false },
  };
  return [
    addSavedLines(context, change, (saved) => lines.some((live) => isSavedAs(kind, live, saved))),
    ...others,
  ];
}

export function compareRoutes(context: Context): readonly Change[] {
  return (['route', 'rule', 'neighbour'] as const).flatMap((kind) => compareKind(context, kind));
}
