/** The state of the whole cluster in one response, as Engram 0.1.0 has it. A restore reads the cluster epoch there. */
import * as z from 'zod';
import { count, endpoint, nodeId, spaceId } from './endpoint.ts';

export const getClusterHealthUpstream = endpoint({
  method: 'GET',
  path: '/cluster/health',
  summary: 'Members, partition, placement and replication in one response.',
  request: null,
  response: z.object({
    node_id: nodeId,
    /** Without the node that answers: a healthy cluster of three shows 2 alive. */
    stats: z.object({ alive: count, suspect: count, dead: count, left: count, total: count }),
    /** With it. */
    partition: z.object({
      state: z.enum(['connected', 'partitioned', 'healing']),
      reachable_nodes: count,
      total_nodes: count,
    }),
    /** The cluster epoch: how often the whole cluster was recovered from a backup. Others are kept out. */
    epoch: z.object({
      number: count,
      /** Which recovery was the last, 8 hex digits; null if there was none. */
      recovery: z.string().nullable(),
      /** Why other nodes keep this node out; null if none does. */
      refused: z.string().nullable(),
      /** Nodes of other epochs that sent something in the last 30 s: address, and epoch relative to this node's. */
      foreign: z.array(
        z.object({
          address: z.string(),
          epoch: z.string(),
          relation: z.enum(['older', 'newer', 'other']),
        }),
      ),
    }),
    assignments: z.object({
      cached_spaces: count,
      per_node: z.array(z.object({ node_id: nodeId, primary_spaces: count })),
    }),
    /** Null until there is a space. Sequences, not seconds. */
    replication: z
      .object({
        replicas: z.array(
          z.object({
            space: spaceId,
            replica: nodeId,
            local_sequence: count,
            replicated_sequence: count,
            lag: count,
          }),
        ),
      })
      .nullable(),
    /** Requests of this node's clients on their way to spaces, since its start. */
    router: z.object({
      requests_total: count,
      retries_total: count,
      replica_fallback_total: count,
      /** Spaces whose primary does not answer this node now. */
      open_breakers: count,
      breakers: z.array(z.object({ space: spaceId, state: z.literal('open') })),
    }),
  }),
});
