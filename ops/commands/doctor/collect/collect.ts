// Collects the facts of a cluster on hosts with ssh and systemd: all nodes side by side, within one deadline.

import { randomBytes } from 'node:crypto';
import type { Examination } from '../../../../host/index.ts';
import { waitUntil } from '../../../cli/wait.ts';
import { parseMark } from '../../../client/maintenance/mark.ts';
import type { Target } from '../../../client/targets.ts';
import type { ClusterFacts } from '../cluster-facts.ts';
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

/** For this share of the time, the others wait for a node that may hang. */
const graceShare = 0.28;
const pollIntervalMs = 20;

export async function collect(wanted: CollectOptions): Promise<Facts> {
  const { targets, environment, prometheus, order, memory } = wanted;
  const { timeoutMs } = order;
  const graceMs = graceShare * timeoutMs;
  const commandSeconds = Math.round((timeoutMs * 2) / 3_000);
  const start = performance.now();
  const elapsed = () => performance.now() - start;
  const left = () => Math.max(1, Math.round(timeoutMs - elapsed()));
  const unchecked: Unchecked[] = [];
  const monitoring = prometheus === undefined ? null : askPrometheus(prometheus, timeoutMs / 2);
  if (monitoring === null) unchecked.push(unaskedPrometheus);
  const depth = order.reason === 'first' ? 'whole' : 'basics';
  const terms = { environment, depth, left, commandSeconds } as const;
  const visits = targets.map((target) => new NodeVisit(target, terms));
  const isKnown = () =>
    visits.every(({ isSettled }) => isSettled) ||
    (elapsed() > graceMs &&
      visits.some(({ isSettled, settings }) => isSettled && settings !== null));
  await waitUntil(isKnown, { timeoutMs: timeoutMs / 2, intervalMs: pollIntervalMs });
  const found = unvisited(visits).map((target) => new NodeVisit(target, terms));
  visits.push(...found);
  await waitUntil(() => found.every(({ isSettled }) => isSettled), {
    timeoutMs: graceMs / 2,
    intervalMs: pollIntervalMs,
  });
  const questions = { order, peers: peersOf(visits), salt: randomBytes(16).toString('hex') };
  const [cluster, examined] = await Promise.all([
    askOne(visits, unchecked, wanted.expectedCluster),
    Promise.all(visits.map((visit) => finish(visit, questions, memory))),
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
  remember(memory, sorted, examined);
  return {
    at: Date.now(),
    nodes: sorted,
    cluster,
    monitoring: monitoring && (await withAddresses(await monitoring, sorted)),
    unchecked: [...new Map(unchecked.map((one) => [JSON.stringify(one), one])).values()],
  };
}

function remember(
  memory: Memory,
  nodes: readonly NodeFacts[],
  examined: readonly Awaited<ReturnType<typeof finish>>[],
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
  const mark = isIn ? arrival.transcript.sections.get('mark') : undefined;
  const facts: Omit<NodeFacts, 'id'> = {
    url: visit.asking.url,
    login: `ssh ${visit.login.host}`,
    api: { ...api, syncMs: await watchSyncs(visit.asking, reading, before?.reading) },
    host: output && readHostOutput(output).host,
    mark: mark?.code === 0 ? (parseMark(mark.lines.join('')) ?? 'damaged') : undefined,
    loginFailure: isIn ? null : arrival,
  };
  return { visit, facts, output, reading, answers: examined?.answers };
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
