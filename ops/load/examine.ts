// Reads the writes of a history back from every serving node, and counts the results.

import type { ServingNode, ServingNodes } from '../client/connection.ts';
import { get } from '../client/node-api.ts';
import type { WriteOperation } from './history.ts';
import { type Reading, type ReadResult, readAll, verifyCopies } from './verify.ts';

export type HistoryVerdict = ReturnType<typeof judge>;

const mostShown = 10;

/** Reads every acknowledged write through every node, and every refused one through one node. */
export async function examine(
  writes: {
    readonly acknowledged: readonly WriteOperation[];
    /** Writes that were reported as not applied. */
    readonly refused: readonly WriteOperation[];
  },
  by: {
    readonly nodes: ServingNodes;
    /** Also reads each copy of the space directly, without requests to other nodes. */
    readonly everyCopy: boolean;
  },
): Promise<HistoryVerdict> {
  const { acknowledged, refused } = writes;
  const { nodes } = by;
  // The nodes take turns, so that the waits for those that cannot answer overlap.
  const readings = acknowledged.flatMap((operation) =>
    nodes.map((node) => throughApi(operation, node)),
  );
  const asClient = await readAll(readings);
  const ofCopies = by.everyCopy ? await verifyCopies(() => fromCopies(acknowledged, nodes)) : [];
  const denied = refused.map((operation) => throughApi(operation, nodes[0]));
  return judge(acknowledged, {
    findings: [...asClient, ...ofCopies],
    deniedFindings: await readAll(denied),
    nodes,
  });
}

function throughApi({ memory_id, space }: WriteOperation, node: ServingNode): Reading {
  return { memoryId: memory_id, space, node: node.id, url: node.url, consistency: 'primary' };
}

/** One reading per memory and copy of its space. Copies on nodes that do not serve cannot be read. */
async function fromCopies(
  operations: readonly WriteOperation[],
  nodes: ServingNodes,
): Promise<readonly Reading[]> {
  const { spaces } = await get(nodes[0].url, '/api/v1/cluster/spaces');
  return operations.flatMap((operation) => {
    const space = spaces.find(({ id }) => id === operation.space);
    const holders = [space?.primary_node, ...(space?.replicas ?? [])];
    return nodes
      .filter(({ id }) => holders.includes(id))
      .map((node): Reading => ({ ...throughApi(operation, node), consistency: 'local' }));
  });
}

type Found = {
  /** Of acknowledged writes. */
  readonly findings: readonly ReadResult[];
  /** Of writes that were reported as not applied. */
  readonly deniedFindings: readonly ReadResult[];
  readonly nodes: ServingNodes;
};

function judge(
  acknowledged: readonly WriteOperation[],
  { findings, deniedFindings, nodes }: Found,
) {
  const absent = findings.filter(({ found }) => found === 'absent');
  const unread = [...findings, ...deniedFindings].filter(({ found }) => found === 'unread');
  const contradicted = deniedFindings.filter(({ found }) => found === 'present');
  const lost = new Set(absent.map(({ reading }) => reading.memoryId));
  const doubtful = new Set(unread.map(({ reading }) => reading.memoryId));
  const answered = new Set(
    findings.filter(({ found }) => found !== 'unread').map(({ reading }) => reading.memoryId),
  );
  const ids = new Set(acknowledged.map(({ memory_id }) => memory_id));
  return {
    acknowledged: ids.size,
    present: [...ids].filter((id) => !lost.has(id) && !doubtful.has(id)).length,
    lost: lost.size,
    /** No node could tell whether these writes are there. */
    unknown: [...ids].filter((id) => !answered.has(id)).length,
    /** Definitely refused, but found anyway. */
    contradicted: contradicted.length,
    reads: findings.length + deniedFindings.length,
    unread: unread.length,
    nodes: nodes.map(({ id }) => id),
    lost_reads: absent.slice(0, mostShown).map(describe),
    contradicted_reads: contradicted.slice(0, mostShown).map(({ reading }) => reading.memoryId),
    unread_reasons: [...new Set(unread.map(describe))].slice(0, mostShown),
  };
}

function describe({ reading, reason }: ReadResult): string {
  const how = reading.consistency === 'local' ? "'s own copy" : '';
  return `${reading.memoryId} on ${reading.node}${how}: ${reason}`;
}
