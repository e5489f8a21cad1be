// Collects the facts of a cluster on Kubernetes: from its API, and from the nodes that run.

import { maskLikelySecrets } from '../../../../host/index.ts';
import { closedPorts } from '../../../checks/pods/network-policy.ts';
import { readPod } from '../../../checks/pods/read-pod.ts';
import { describeReason } from '../../../cli/failure.ts';
import { podTarget, type StatefulSet } from '../../../client/kubernetes/stateful-set.ts';
import { parseMark } from '../../../client/maintenance/mark.ts';
import { type Facts, type NodeFacts, type Unchecked, unaskedPrometheus } from '../facts.ts';
import { askCluster, askNode, askSyncTime, unknownCluster } from './api.ts';
import type { CollectOptions } from './collect.ts';
import type { Gap } from './host.ts';
import { askPrometheus } from './prometheus.ts';

const statesWithLog = ['running', 'ended'];

export async function collectPods(
  set: StatefulSet,
  { prometheus, order: { timeoutMs } }: Pick<CollectOptions, 'prometheus' | 'order'>,
): Promise<Facts> {
  const [{ spec }, pods, events, policies, claimSizes] = await Promise.all([
    set.definition(),
    set.pods(),
    set.warnings(),
    set.policies(),
    set.claimSizes(),
  ]);
  const end = performance.now() + timeoutMs;
  const left = () => Math.max(1, Math.round(end - performance.now()));
  const unchecked: Unchecked[] = [];
  const missOn = (node: string | null) => (gap: Gap) => void unchecked.push({ node, ...gap });
  const monitoring = prometheus === undefined ? null : askPrometheus(prometheus, timeoutMs / 2);
  if (monitoring === null) unchecked.push(unaskedPrometheus);
  const visit = async (node: string) => {
    const pod = pods.find(({ metadata }) => metadata.name === node);
    const asking = { ...podTarget(node, pod), left, miss: missOn(node) };
    return { ...asking, pod, api: await askNode(asking) };
  };
  const visits = await visitPods(set.name, spec.replicas, visit);
  const answering = visits.filter(({ api }) => api.health !== null);
  const finish = async (own: (typeof visits)[number]): Promise<NodeFacts> => {
    const { node, url, pod, api, miss } = own;
    const facts = readPod(node, pod, {
      set: set.name,
      replicas: spec.replicas,
      events,
      now: Date.now(),
    });
    const peers = api.health === null ? [] : answering.filter((other) => other !== own);
    const [mark, unreached, log] = await Promise.all([
      readMark(set, node, miss),
      set.unreachedFrom(node, peers, left()),
      statesWithLog.includes(facts.state) ? readLog(set, node, miss) : [],
    ]);
    if (typeof unreached === 'string') miss({ what: 'the UDP connections', why: unreached });
    const closed = pod === undefined ? [] : closedPorts(policies, pod.metadata.labels);
    return {
      id: node,
      url,
      login: `kubectl exec ${node} --`,
      host: null,
      loginFailure: null,
      mark,
      api: { ...api, syncMs: await askSyncTime(own, api) },
      pod: {
        ...facts,
        log,
        claimSize: claimSizes.get(`data-${node}`) ?? null,
        replicas: spec.replicas,
        unreached: typeof unreached === 'string' ? [] : unreached,
        closed: closed.map(({ text }) => text),
        closedDirections: [...new Set(closed.map(({ direction }) => direction))],
        serverName: process.env['ENGRAM_TLS_SERVER_NAME'] || null,
      },
    };
  };
  const able = answering.find(({ api }) => api.partition?.majority && api.health?.initialized);
  if (able === undefined)
    missOn(null)({ what: 'copies and moves', why: 'no node of a majority answers' });
  const [cluster, nodes] = await Promise.all([
    able === undefined ? unknownCluster : askCluster({ ...able, miss: missOn(null) }),
    Promise.all(visits.map(finish)),
  ]);
  return { at: Date.now(), nodes, cluster, monitoring: await monitoring, unchecked };
}

/** The cluster may count on pods that the StatefulSet no longer wants, so those are visited too. */
async function visitPods<NodeVisit extends { readonly api: Pick<NodeFacts['api'], 'partition'> }>(
  name: string,
  replicas: number,
  visit: (node: string) => Promise<NodeVisit>,
): Promise<readonly NodeVisit[]> {
  const wanted = Array.from({ length: Math.max(replicas, 1) }, (_, at) => `${name}-${at}`);
  const visits = await Promise.all(wanted.map(visit));
  const voters = new Set(
    visits.flatMap(({ api }) => api.partition?.voters ?? []).map(({ id }) => id),
  );
  const others = [...voters].filter((id) => !wanted.includes(id));
  return [...visits, ...(await Promise.all(others.map(visit)))];
}

/** Leaves out the lines of the configuration that a syntax error quotes. */
async function readLog(
  set: StatefulSet,
  node: string,
  miss: (gap: Gap) => void,
): Promise<readonly string[]> {
  try {
    const lines = maskLikelySecrets(await set.log(node, 150)).split('\n');
    return lines.filter((line) => !/^\s*(\d+: |$)/.test(line));
  } catch (error) {
    miss({ what: 'the log', why: describeReason(error) });
    return [];
  }
}

async function readMark(
  set: StatefulSet,
  node: string,
  miss: (gap: Gap) => void,
): Promise<NodeFacts['mark']> {
  try {
    const { text } = await set.readNote('maintenance', node);
    return text === undefined ? undefined : (parseMark(text) ?? 'damaged');
  } catch (error) {
    miss({ what: 'the mark of maintenance', why: describeReason(error) });
    return undefined;
  }
}
