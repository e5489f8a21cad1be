// Changes of routes, routing rules and static neighbours. Only those that packets to a peer meet are tied to the service.
import {
  type Change,
  formatDiff,
  mentions,
  quoteWords,
  type Step,
  subtract,
  ties,
} from '../model/change.ts';
import { parseRoutes, readBarrier, readOption, readTable } from '../network/routes.ts';
import {
  type Context,
  coversPeer,
  diffFacts,
  type FactsDiff,
  findNetworks,
  splitWords,
} from './context.ts';
import { reasons } from './guards.ts';
import { listPeerDevices, tracePeers } from './routing.ts';
import { addSavedLines, leaveToNetworkManager } from './saved.ts';

type Kind = 'route' | 'rule' | 'neighbour';

const kinds: readonly Kind[] = ['route', 'rule', 'neighbour'];
const objects = { route: 'routes', rule: 'routes', neighbour: 'neighbours' } as const;

// In `-4 10.0.0.0/24 dev eth0 proto kernel metric 5`, all but `dev eth0`
const besideTheWay = /^\S+ [\da-f.:/]+ | (?:proto|scope|metric|src) \S+/g;

/** Returns the network, address or `default` that a fact is about. */
function readDestination(kind: Kind, fact: string): string | undefined {
  if (kind !== 'route') return findNetworks(fact)[0];
  return parseRoutes([fact.replace(/^-[46] /, '')])[0]?.destination;
}

/** Returns the command that prints the entries which an undo could replace. Only static neighbours count. */
function writeLook(kind: Kind, family: readonly string[], destination = 'all'): string {
  if (kind === 'neighbour')
    return quoteWords('ip', 'neighbour', 'show', 'to', destination, 'nud', 'permanent');
  if (kind === 'rule') return quoteWords('ip', ...family, 'rule', 'show');
  const routes = quoteWords('ip', ...family, 'route', 'show', 'table', 'all', 'exact', destination);
  return `${routes} | sed -E 's/ (linkdown|expires [^ ]+)//g'`;
}

function planRemoval(kind: Kind, fact: string): Step {
  const words = splitWords(fact.replace('PERMANENT', 'nud permanent'));
  const family = kind === 'neighbour' ? [] : words.slice(0, 1);
  const write = (verb: string) =>
    quoteWords('ip', ...family, kind, verb, ...words.slice(family.length));
  const look = writeLook(kind, family, readDestination(kind, fact));
  return { run: write('del'), undo: write(kind === 'rule' ? 'add' : 'replace'), look };
}

function planReturn(kind: Kind, fact: string): Step {
  const step = planRemoval(kind, fact);
  return { ...step, run: step.undo, undo: step.run };
}

/** Returns whether the line of a script makes this route, rule or neighbour. `ip` accepts `ro`, `ru` and `ne` for them. */
function isSavedAs(kind: Kind, fact: string, saved: string): boolean {
  return (
    new RegExp(`\\bip (?:-\\S+ )*${kind.slice(0, 2)}`).test(saved) &&
    mentions(saved, readDestination(kind, fact) ?? 'rule') &&
    readTable(saved) === readTable(fact) &&
    readBarrier(saved) === readBarrier(fact)
  );
}

/** Returns whether it is for more than the service's peers, and leads somewhere that other programs may need. */
function carriesOthers(context: Context, kind: Kind, fact: string): boolean {
  if (kind === 'rule')
    return !context.peers.includes(readOption(fact, 'to') ?? '') && !/port |uidrange/.test(fact);
  const device = readOption(fact, 'dev');
  return (
    device !== undefined &&
    !listPeerDevices(context).includes(device) &&
    !context.peers.includes(readDestination(kind, fact) ?? '')
  );
}

/** Picks the new entries for peers and their gateways, and the entries that these replace. */
function pickPeerNeighbours(context: Context, all: FactsDiff): FactsDiff {
  const gateways = tracePeers(context, context.now).flatMap((one) => readOption(one, 'via') ?? []);
  const peers = [...context.peers, ...gateways];
  const added = all.added.filter((fact) => coversPeer({ peers }, fact));
  const addresses = added.map((fact) => splitWords(fact)[0]);
  return { added, removed: all.removed.filter((fact) => addresses.includes(splitWords(fact)[0])) };
}

/** Picks the routes or rules that packets to a peer take now, or took before. */
function pickPeerRoutes(context: Context, all: FactsDiff): FactsDiff {
  const taken = tracePeers(context, context.now);
  const takenBefore = tracePeers(context, context.before);
  // A narrower route to the same link changes nothing.
  const waysBefore = takenBefore.map((fact) => fact.replace(besideTheWay, ''));
  const isNewWay = (fact: string) => !waysBefore.includes(fact.replace(besideTheWay, ''));
  return {
    added: all.added.filter((fact) => taken.includes(fact) && isNewWay(fact)),
    removed: all.removed.filter((fact) => takenBefore.includes(fact) && !readBarrier(fact)),
  };
}

function describeForPeers(context: Context, kind: Kind, { removed, added }: FactsDiff): Change {
  const facts = [...removed, ...added];
  const steps = [
    ...added.map((fact) => planRemoval(kind, fact)),
    ...removed.map((fact) => planReturn(kind, fact)),
  ];
  const isShared = added.some((fact) => carriesOthers(context, kind, fact));
  const change: Change = {
    subject: 'route',
    object: objects[kind],
    what: `${kind} to peers`,
    keys: facts,
    diff: formatDiff(removed, added),
    tie: ties.blocking,
    why: "the service's packets take it",
    remedy: isShared
      ? { reason: "it carries other people's traffic too", command: `sudo ${steps[0]?.run}` }
      : { steps, needsRestart: false },
  };
  const saved = addSavedLines(context, change, (line) =>
    facts.some((one) => isSavedAs(kind, one, line)),
  );
  return leaveToNetworkManager(
    context,
    saved,
    facts.map((fact) => readDestination(kind, fact) ?? ''),
  );
}

function describeForOthers(kind: Kind, line: string): Change {
  return {
    subject: 'route',
    object: objects[kind],
    what: `${kind} to others`,
    keys: [line],
    diff: [line],
    isAboutAddresses: true,
    tie: ties.none,
    remedy: { reason: reasons.foreign },
  };
}

function compareKind(context: Context, kind: Kind): readonly Change[] {
  const all = diffFacts(context, kind);
  if (all.added.length + all.removed.length === 0) return [];
  const own =
    kind === 'neighbour' ? pickPeerNeighbours(context, all) : pickPeerRoutes(context, all);
  const rest = formatDiff(subtract(all.removed, own.removed), subtract(all.added, own.added));
  const others = rest.map((line) => describeForOthers(kind, line));
  if (own.added.length + own.removed.length === 0) return others;
  return [describeForPeers(context, kind, own), ...others];
}

export function compareRoutes(context: Context): readonly Change[] {
  return kinds.flatMap((kind) => compareKind(context, kind));
}
