// Changes of traffic shaping. Each fact is the name of a device, followed by a line of `tc show`.
import { isIPv4 } from 'node:net';
import { type Change, formatDiff, mentions, quoteWords, type Step, ties } from '../model/change.ts';
import { listFacts } from '../model/snapshot.ts';
import {
  encodeAddress,
  findDefaultClass,
  type Match,
  parseFilter,
  parseQueue,
  type Queue,
  writePlace,
} from '../network/tc.ts';
import { type Context, diffFacts, type FactsDiff, splitWords } from './context.ts';
import { reasons } from './guards.ts';
import { listPeerDevices } from './routing.ts';
import { addSavedLines } from './saved.ts';

type RecordedQueue = Queue & { readonly fact: string };

/** These qdiscs do nothing but delay, lose or throttle packets, so a new one can simply be deleted. */
const limitingTypes: readonly string[] = ['netem', 'tbf'];
/** For these qdiscs, `tc show` prints all that is needed to set them again. */
const restorableTypes: readonly string[] = [...limitingTypes, 'pfifo', 'bfifo'];
/** At the root of a device, these qdiscs can hold up all of its packets. */
const holdingTypes: readonly string[] = [...restorableTypes, 'cake'];

const readDevice = (fact: string): string => fact.replace(/ .*/, '');
const dropDevice = (fact: string): string => fact.replace(/^\S+ /, '');

function parseQueues(facts: readonly string[]): readonly RecordedQueue[] {
  return facts.flatMap((fact) => {
    const queue = parseQueue(dropDevice(fact));
    return queue ? { ...queue, fact } : [];
  });
}

/** Returns whether the match is for the address of a peer, or has one of the service's ports as its source or destination. */
function namesService({ peers, ports }: Context, { value }: Match): boolean {
  return (
    peers.some((peer) => isIPv4(peer) && encodeAddress(peer) === value) ||
    ports.some((port) => [value >>> 16, value & 0xffff].includes(Number(port)))
  );
}

/** Returns the classes to which a filter or a default sends the service's packets. */
function listServiceClasses(context: Context, device: string): readonly string[] {
  const facts = listFacts(context.now, 'shaping').filter((fact) => readDevice(fact) === device);
  // The matches of a filter are on the lines that follow it.
  const filtered = facts
    .map(dropDevice)
    .join('\n')
    .split(/\n(?=filter )/)
    .flatMap((entry) => parseFilter(entry) ?? [])
    .filter(({ matches }) => matches.some((match) => namesService(context, match)))
    .flatMap(({ classId }) => classId ?? []);
  return [...filtered, ...parseQueues(facts).flatMap((queue) => findDefaultClass(queue) ?? [])];
}

function meetsService({ kind, type, id, parent }: Queue, classes: readonly string[]): boolean {
  if (kind === 'class') return type === 'htb' && classes.includes(id);
  if (parent === 'root') return holdingTypes.includes(type);
  return type === 'ingress' || classes.includes(parent);
}

/** Returns the command that sets or deletes a queue, unless the queue could not be set again from its line. */
function writeCommand(device: string, queue: Queue, verb: 'replace' | 'del'): string | undefined {
  const { kind, type, options } = queue;
  const isRestorable = kind === 'class' ? type === 'htb' : restorableTypes.includes(type);
  if (!isRestorable || options === '') return undefined;
  // `tc` prints `lat 400ms` and `limit 100p`, but accepts neither.
  const settings = options.replace(/\blat /, 'latency ').replace(/(\d)p\b/, '$1');
  const words = verb === 'del' ? [] : [type, ...splitWords(settings)];
  const place = splitWords(writePlace(queue, true));
  return quoteWords('tc', kind, verb, 'dev', device, ...place, ...words);
}

/** Plans to give changed queues their old settings, and to delete new limiters that have no other qdisc below them. */
function planShaping(
  device: string,
  removed: readonly Queue[],
  added: readonly Queue[],
): readonly Step[] {
  return added.flatMap((queue) => {
    const old = removed.find(
      ({ kind, type, id }) => kind === queue.kind && type === queue.type && id === queue.id,
    );
    const hasChildren = added.some(
      ({ kind, parent }) => kind === 'qdisc' && parent.startsWith(queue.id),
    );
    const isDeletable = queue.kind === 'qdisc' && limitingTypes.includes(queue.type);
    if (old === undefined && (hasChildren || !isDeletable)) return [];
    const run = old ? writeCommand(device, old, 'replace') : writeCommand(device, queue, 'del');
    const undo = writeCommand(device, queue, 'replace');
    // The counters in the lines change by themselves.
    const look = `${quoteWords('tc', queue.kind, 'show', 'dev', device)} | sed -E 's/ (refcnt|direct_packets_stat) [0-9]+//g'`;
    return run && undo && run !== undo ? { run, undo, look } : [];
  });
}

function isSavedAs(device: string, { kind, type, id }: Queue, line: string): boolean {
  return (
    /\btc (?:qdisc|class)/.test(line) &&
    mentions(line, device) &&
    mentions(line, kind === 'class' ? id : type)
  );
}

function describeShaping(context: Context, device: string, { removed, added }: FactsDiff): Change {
  const classes = listServiceClasses(context, device);
  const met = parseQueues(added).filter((queue) => meetsService(queue, classes));
  const command = `sudo tc -s qdisc show dev ${device}`;
  const foreign: Change = {
    subject: 'shaping',
    object: 'shaping',
    what: `traffic on ${device}`,
    diff: formatDiff(removed, added),
    identity: met.map(({ fact }) => fact),
    tie: ties.none,
    remedy: { reason: reasons.foreign, command },
  };
  if (met.length === 0 || !listPeerDevices(context).includes(device)) return foreign;
  const steps = planShaping(device, parseQueues(removed), met);
  const reason = 'other traffic may share it, and it could not be set up again exactly';
  const change = {
    ...foreign,
    tie: ties.likely,
    why: "the service's packets pass it",
    // Lost queues and filters are not set up again, so only the commands say what a revert does.
    remedy: steps.length > 0 ? { steps, needsRestart: false, reverses: [] } : { reason, command },
  };
  const saved = addSavedLines(context, change, (line) =>
    met.some((one) => isSavedAs(device, one, line)),
  );
  const [file] = saved.savedIn ?? [];
  if (file === undefined || !('steps' in saved.remedy)) return saved;
  return { ...saved, remedy: { reason: `${file} sets it on purpose`, command } };
}

export function compareShaping(context: Context): readonly Change[] {
  const { removed, added } = diffFacts(context, 'shaping');
  return [...new Set([...removed, ...added].map(readDevice))].map((device) => {
    const isOfDevice = (fact: string) => readDevice(fact) === device;
    const facts = { removed: removed.filter(isOfDevice), added: added.filter(isOfDevice) };
    return describeShaping(context, device, facts);
  });
}
