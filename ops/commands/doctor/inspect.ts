// Collects the evidence for a cluster in trouble: what its clients see, and what has happened on its hosts or pods.
import type { ResponseOf } from '../../../cluster/contract.ts';
import { type Inspected, inspectHosts } from '../../../host/index.ts';
import { type Look, takeLook } from '../../checks/condition/look.ts';
import type { PodChanges } from '../../checks/pods/changes/report.ts';
import { describeReason } from '../../cli/failure.ts';
import type { Connection } from '../../client/connection.ts';
import { getText } from '../../client/node-api.ts';
import { reachRecorders } from '../../client/recorder.ts';
import type { Facts, NodeFacts } from './facts.ts';

export type Surroundings = {
  /** The metrics and the recent clients of the nodes that answer. */
  readonly glance: Look;
  /** How many writes each space has had. It is asked only if a volume is short of room. */
  readonly spaces: readonly { readonly id: string; readonly writes: number }[];
  /** Each host is called by the id of its node. */
  readonly hosts: Inspected;
  /** On Kubernetes, the changes of the StatefulSet, or why they could not be read. */
  readonly pods?: PodChanges | string;
};

/** These hosts have just answered, so this only limits one that is very busy. */
const inspectionMs = 30_000;
const spacesMs = 3_000;

export async function inspectCluster(facts: Facts, connection: Connection): Promise<Surroundings> {
  const answering = facts.nodes.filter(({ api }) => api.health !== null);
  const targets = answering.map(({ id, url }) => ({ node: id, url }));
  const [glance, spaces, hosts, pods] = await Promise.all([
    takeLook(targets, () => []),
    countWrites(answering),
    inspectNodeHosts(facts.nodes, connection),
    inspectPods(connection),
  ]);
  return { glance, spaces, hosts, ...(pods && { pods }) };
}

function inspectNodeHosts(nodes: readonly NodeFacts[], connection: Connection): Promise<Inspected> {
  const reached = nodes.filter(({ host }) => host !== null);
  const logins = new Map(reached.map(({ id, login }) => [id, login.replace(/^ssh /, '')]));
  const fleet = reachRecorders([...logins.keys()], connection.environment, inspectionMs);
  return inspectHosts({
    ...fleet,
    run: (id, command, input) => fleet.run(logins.get(id) ?? id, command, input),
  });
}

async function inspectPods({ statefulSet }: Connection): Promise<Surroundings['pods']> {
  if (statefulSet === undefined) return undefined;
  const { listPodChanges } = await import('../../checks/pods/changes/list.ts');
  try {
    return (await listPodChanges(statefulSet, undefined)).json;
  } catch (error) {
    return describeReason(error);
  }
}

/** The count only adds a lead, so a node that does not answer in time leaves it out. */
async function countWrites(nodes: readonly NodeFacts[]): Promise<Surroundings['spaces']> {
  const asked = nodes.find(({ api }) => api.partition?.majority);
  const isShort = nodes.some(({ host }) => (host?.volume?.largest.length ?? 0) > 0);
  if (asked === undefined || !isShort) return [];
  try {
    const text = await getText(asked.url, '/api/v1/cluster/spaces', spacesMs);
    const { spaces }: ResponseOf<'getSpaces'> = JSON.parse(text);
    return spaces.map(({ id, last_sequence }) => ({ id, writes: last_sequence ?? 0 }));
  } catch (error) {
    // This throws again unless the error is an expected one.
    describeReason(error);
    return [];
  }
}
