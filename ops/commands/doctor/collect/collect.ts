// Collects the facts of a cluster on hosts with ssh and systemd: all nodes side by side, within one deadline.

import { randomBytes } from 'node:crypto';
import type { Examination } from '../../../../host/index.ts';
import { waitUntil } from '../../../cli/wait.ts';
import { AbsenceWatch } from '../../../client/absence.ts';
import { parseMark } from '../../../client/maintenance/mark.ts';
import type { Target } from '../../../client/targets.ts';
import type { ClusterFacts, MonitoringFacts } from '../cluster-facts.ts';
import {
  type Facts,
  type NodeFacts,
  tooLate,
  type Unchecked,
  unaskedPrometheus,
} from '../facts.ts';
import type { LookOrder } from '../next-look.ts';
import { askCluster, unknownCluster } from './api.ts';
import { askNodeHost, type Questions } from './host.ts';
import type { EarlierAnswers } from './kept.ts';
import { askPrometheus, withAddresses } from './prometheus.ts';
import { readHostOutput } from './read-host.ts';
import { findRestarted } from './restarted.ts';
import { type Reading, watchSyncs } from './sync-time.ts';
import { idOf, NodeVisit, peersOf, unvisited } from './visit.ts';

export type CollectOptions = {
  /** At least one node; the others are found. */
  readonly targets: readonly Target[];
  readonly environment: NodeJS.ProcessEnv;
  readonly prometheus: string | undefined;
  readonly expectedCluster?: string | undefined;
  readonly order: LookOrder;
  /** Read, and then updated. */
  readonly memory: Memory;
  /** Whether the facts leave room for a cause that only a sample of the load shows. */
  readonly needsSample: (facts: Facts) => boolean;
  /** Set if only the first finding will be shown. `node` is the word after `--node`. */
  readonly firstOnly?: { readonly node: string | undefined } | undefined;
};

/** What the look before has learned, by the URL of the node. */
export type Memory = Map<
  string,
  {
    readonly reading: Reading;
    readonly host: EarlierAnswers | undefined;
    /** Only the first look examines the host as a whole, which may still be going on. */
    readonly whole: { readonly examination: Examination; readonly lookedMs: number } | undefined;
  }
>;

type Examined = Awaited<ReturnType<typeof finish>>;

/** For this share of the time, the others wait for a node that may hang. */
const graceShare = 0.28;
const pollIntervalMs = 20;

/** A look that gives a slow host more time gives none up early, and neither does one that has misjudged a host. */
export async function collect(wanted: CollectOptions): Promise<Facts> {
  if (wanted.order.reason !== 'cut-off') {
    using absence = new AbsenceWatch();
    const { facts, hasMisjudged } = await visitNodes(wanted, absence);
    if (!hasMisjudged) return facts;
  }
  return (await visitNodes(wanted, undefined)).facts;
}

async function visitNodes(wanted: CollectOptions, absence: AbsenceWatch | undefined) {
  const { prometheus, order, memory } = wanted;
  const monitoring =
    prometheus === undefined ? null : askPrometheus(prometheus, order.timeoutMs / 2);
  const visits = await meetNodes(wanted, absence);
  const skipped = visits.filter(({ isSettled, isSuspect }) => isSuspect && !isSettled);
  const spared = chooseSpared(visits, wanted);
  let { facts, examined } = await askHosts(visits, spared, wanted, monitoring);
  const hasMisjudged = skipped.some(({ api, host }) => api?.health || host);
  if (!hasMisjudged && wanted.needsSample(facts)) {
    if (spared.length > 0) ({ facts, examined } = await askHosts(visits, [], wanted, monitoring));
    facts = await addSyncTimes(facts, examined);
  }
  remember(memory, facts.nodes, examined);
  return { facts, hasMisjudged };
}

/** Resolves to the visits of all nodes, as soon as it is known which of them run. */
async function meetNodes(
  { targets, environment, order }: CollectOptions,
  absence: AbsenceWatch | undefined,
): Promise<readonly NodeVisit[]> {
  const { timeoutMs } = order;
  const graceMs = graceShare * timeoutMs;
  const commandSeconds = Math.round((timeoutMs * 2) / 3_000);
  const start = performance.now();
  const elapsed = () => performance.now() - start;
  const left = () => Math.max(1, Math.round(timeoutMs - elapsed()));
  const depth = order.reason === 'first' ? 'whole' : 'basics';
  const terms = { environment, depth, left, commandSeconds } as const;
  const visits = targets.map((target) => new NodeVisit(target, terms, absence));
  const isDone = ({ isSettled, isSuspect }: NodeVisit) => isSettled || isSuspect;
  const isKnown = () =>
    visits.every(isDone) ||
    (elapsed() > graceMs &&
      visits.some(({ isSettled, settings }) => isSettled && settings !== null));
  await waitUntil(isKnown, { timeoutMs: timeoutMs / 2, intervalMs: pollIntervalMs });
  const found = unvisited(visits).map((target) => new NodeVisit(target, terms, absence));
  visits.push(...found);
  await waitUntil(() => found.every(isDone), {
    timeoutMs: graceMs / 2,
    intervalMs: pollIntervalMs,
  });
  return visits;
}

/**
 * Returns the nodes whose program is not started on their hosts: those that serve while another one is down. What that
 * could show comes after the other node's finding. If the trouble turns out to be less plain, they are asked after all.
 */
function chooseSpared(
  visits: readonly NodeVisit[],
  { firstOnly, order }: CollectOptions,
): readonly NodeVisit[] {
  if (firstOnly === undefined || order.reason !== 'first') return [];
  if (!visits.some(({ seemsDown }) => seemsDown)) return [];
  const named = firstOnly.node?.replace(/:\d+$/, '');
  return visits
    .filter(({ api }) => api?.health?.initialized && api.partition?.majority)
    .filter((visit) => named === undefined || !visit.isCalled(named));
}

/** Asks the questions that follow from the visits, and puts the facts together. */
async function askHosts(
  visits: readonly NodeVisit[],
  spared: readonly NodeVisit[],
  { order, memory, expectedCluster }: CollectOptions,
  monitoring: Promise<MonitoringFacts> | null,
) {
  const unchecked: Unchecked[] = monitoring === null ? [unaskedPrometheus] : [];
  const questions = { order, peers: peersOf(visits), salt: randomBytes(16).toString('hex') };
  const ask = (visit: NodeVisit) =>
    finish(visit, { ...questions, isSpared: spared.includes(visit) }, memory);
  const [cluster, examined] = await Promise.all([
    askOne(visits, unchecked, expectedCluster),
    Promise.all(visits.map(ask)),
  ]);
  const restarted = await findRestarted(examined, visits);
  const all = examined.map(({ visit, facts, output }) => ({
    visit,
    facts: {
      ...facts,
      ...(output && readHostOutput({ ...output, restarted })),
      id: idOf(visit, visits),
    },
  }));
  // A node may have been named twice, or by a name that only its answer explains.
  const nodes = all.filter(
    ({ facts }, index) =>
      !all
        .slice(0, index)
        .some((other) => other.facts.id === facts.id && isSame(other.facts, facts)),
  );
  for (const { visit, facts } of nodes)
    unchecked.push(...visit.gaps.map((gap) => ({ node: facts.id, ...gap })));
  for (const { node } of unvisited(visits))
    unchecked.push({ node, what: 'everything', why: tooLate.node });
  const sorted = distinct(nodes.map(({ facts }) => facts)).sort(byId);
  const facts: Facts = {
    at: Date.now(),
    nodes: sorted,
    cluster,
    monitoring: monitoring && (await withAddresses(await monitoring, sorted)),
    unchecked: [...new Map(unchecked.map((one) => [JSON.stringify(one), one])).values()],
  };
  return { facts, examined };
}

/** Goes on watching the nodes that have ended no sync during the look. */
async function addSyncTimes(facts: Facts, examined: readonly Examined[]): Promise<Facts> {
  const nodes = facts.nodes.map(async (node): Promise<NodeFacts> => {
    const own = examined.find((one) => one.facts.url === node.url);
    if (own === undefined || node.api.syncMs !== null) return node;
    return { ...node, api: { ...node.api, syncMs: await own.timeSyncs(true) } };
  });
  return { ...facts, nodes: await Promise.all(nodes) };
}

function remember(
  memory: Memory,
  nodes: readonly NodeFacts[],
  examined: readonly Examined[],
): void {
  for (const { whole } of memory.values()) whole?.examination.stop();
  memory.clear();
  for (const { visit, facts, reading, answers } of examined) {
    const node = nodes.find(({ url }) => url === facts.url)?.id;
    const examination = visit.login.depth === 'whole' ? visit.host?.examination : undefined;
    const whole = examination && { examination, lookedMs: performance.now() };
    if (node === undefined) examination?.stop();
    else memory.set(facts.url, { reading, host: answers && { ...answers, node }, whole });
  }
}

function byId(one: NodeFacts, other: NodeFacts): number {
  return one.id.localeCompare(other.id, 'en', { numeric: true });
}

/** Two hosts whose configurations have one id are two nodes. */
function isSame(one: NodeFacts, other: NodeFacts): boolean {
  const addresses = ({ host }: NodeFacts) =>
    host?.network?.interfaces.map(({ address }) => address).join();
  return (
    addresses(one) === undefined ||
    addresses(other) === undefined ||
    addresses(one) === addresses(other)
  );
}

/** Of two hosts with one id, each is called by its own name. */
function distinct(nodes: readonly NodeFacts[]): NodeFacts[] {
  return nodes.map((node) =>
    nodes.some((other) => other !== node && other.id === node.id)
      ? { ...node, id: node.login.replace(/^ssh /, '') }
      : node,
  );
}

async function finish(visit: NodeVisit, questions: Questions, memory: Memory) {
  const before = memory.get(visit.asking.url);
  const arrival = await visit.arrived;
  const isIn = 'service' in arrival;
  const examined = isIn ? await askNodeHost(visit.login, arrival, questions, before?.host) : null;
  const output = examined && {
    transcript: examined.transcript,
    peers: questions.peers,
    restarted: [],
  };
  visit.gaps.push(...(isIn ? (examined?.gaps ?? []) : [{ what: 'the host', why: arrival.text }]));
  const api = await visit.answered;
  if (api.health !== null && !questions.peers.some(({ id }) => id === api.health?.id))
    visit.gaps.push({ what: 'the incoming traffic', why: tooLate.ports });
  const reading: Reading = { api, atMs: visit.begunMs };
  const timeSyncs = (isPatient: boolean) =>
    watchSyncs(visit.asking, reading, before?.reading, isPatient);
  const mark = isIn ? arrival.transcript.sections.get('mark') : undefined;
  const facts: Omit<NodeFacts, 'id'> = {
    url: visit.asking.url,
    login: `ssh ${visit.login.host}`,
    api: { ...api, syncMs: await timeSyncs(false) },
    host: output && readHostOutput(output).host,
    mark: mark?.code === 0 ? (parseMark(mark.lines.join('')) ?? 'damaged') : undefined,
    loginFailure: isIn ? null : arrival,
  };
  return { visit, facts, output, reading, timeSyncs, answers: examined?.answers };
}

/** Asks one node of the majority, because each of these questions makes it ask all the others. */
async function askOne(
  visits: readonly NodeVisit[],
  unchecked: Unchecked[],
  expected?: string,
): Promise<ClusterFacts> {
  const isAble = ({ api }: NodeVisit) =>
    api?.partition?.majority &&
    api.health?.initialized &&
    (!expected || (api.clusterId ?? expected) === expected);
  if (!visits.some(isAble)) await Promise.all(visits.map(({ answered }) => answered));
  const able = visits.filter(isAble);
  const chosen = able.find(({ api }) => !api?.health?.draining) ?? able[0];
  const miss = (gap: Omit<Unchecked, 'node'>) => void unchecked.push({ node: null, ...gap });
  if (chosen !== undefined) return await askCluster({ ...chosen.asking, miss });
  miss({ what: 'copies and moves', why: 'no node of a majority answers' });
  return unknownCluster;
}
