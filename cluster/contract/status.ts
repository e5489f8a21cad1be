/** How the node that answers is, and what it thinks of the network. */
import * as z from 'zod';
import { count, endpoint, memberState, moment, nodeId } from './endpoint.ts';

export const getPartitionStatus = endpoint({
  method: 'GET',
  path: '/api/v1/cluster/partition/status',
  summary: 'Whether the node that answers reaches a strict majority of the voters.',
  request: null,
  response: z.object({
    /** The node that answers. Left out by older programs. */
    node_id: nodeId.optional(),
    /** True if there is no majority, or there is one and at least one voter is dead. */
    partitioned: z.boolean(),
    /** True if `reachable` is more than half of `total`. */
    is_majority: z.boolean(),
    /** `read_only`: writes are refused with 503. */
    mode: z.enum(['read_only', 'read_write']),
    /** `healing`: it was partitioned until a moment ago. */
    state: z.enum(['connected', 'partitioned', 'healing']),
    /** Voters that are alive, this node included. */
    reachable: count,
    /**
     * Voters: all nodes of the initialized cluster, stopped ones included, for their vote is missing too; before that,
     * the members.
     */
    total: count,
    /** When `state` last changed in this node's view. */
    since: moment,
    /** The node is read-only by order of an operator. */
    forced: z.boolean(),
    /** When that order ends by itself; null without an order or an end. */
    forced_until: moment.nullable(),
    /** Ids of voters that are suspect or dead, sorted; one that was stopped in good order is not among them. */
    unreachable: z.array(nodeId),
    /** Ids of all voters that are not alive, however they went; sorted. Left out by older programs. */
    missing: z.array(nodeId).optional(),
    /**
     * A crash and a cut look alike from here. `node_failure`: one voter is missing and this side has the majority.
     * `network_partition`: several are missing, or this side has lost the majority. null: none is missing.
     */
    suspected_cause: z.enum(['node_failure', 'network_partition']).nullable(),
    /** All members, those that were stopped included. A node that was decommissioned or forgotten is not one. */
    members: z.array(z.object({ id: nodeId, state: memberState })),
  }),
});

export const getClients = endpoint({
  method: 'GET',
  path: '/api/v1/cluster/clients',
  summary: 'Who sent requests to the node that answers in the last minute.',
  access: 'admin',
  request: null,
  response: z.object({
    /** Requests for memories that took longer than their objective. */
    late: count,
    /** Requests that failed through no fault of the client, or were over the rate limit of the node. */
    failed: count,
    /** The 50 with the most requests, by key; without a key, by address. Requests that were shed or over a rate limit are left out. */
    clients: z.array(
      z.object({
        /** Null without a valid key. */
        key_id: z.string().nullable(),
        /** Of the key. */
        name: z.string(),
        /** One address that it has used. */
        address: z.string(),
        /** Reads and writes of memories. A batch counts once. */
        requests: count,
        /** The time that those took in all. */
        duration_ms: count,
        /** All other requests. */
        other_requests: count,
      }),
    ),
  }),
});

export const getHealth = endpoint({
  method: 'GET',
  path: '/health',
  summary: 'Whether the node can serve. 503 with the same body when `status` is `unhealthy`.',
  access: 'open',
  request: null,
  response: z.object({
    /** `degraded`: serves reads, not all writes; see `reasons`. `unhealthy`: it is stopping. */
    status: z.enum(['healthy', 'degraded', 'unhealthy']),
    /** Why it is not healthy, a sentence each; empty when it is. */
    reasons: z.array(z.string()),
    service: z.literal('engram'),
    version: z.string(),
    timestamp: moment,
    node_id: nodeId,
    draining: z.boolean(),
    /** The node belongs to an initialized cluster. */
    initialized: z.boolean(),
  }),
});

export const getMetrics = endpoint({
  method: 'GET',
  path: '/metrics',
  summary:
    'Prometheus text format, version 0.0.4; with `Accept: application/json` the same as JSON: a list of `{name, help, type, values: [{labels, value}]}`.',
  access: 'open',
  request: null,
  response: null,
});

export const getMetricsUpstream = endpoint({
  ...getMetrics,
  path: '/metrics/prometheus',
  summary: 'The same as GET /metrics, under the path that Engram 0.1.0 has for this format.',
});

export const getAlive = endpoint({
  method: 'GET',
  path: '/health/alive',
  summary:
    'An empty response from a running process, for liveness probes. Use GET /health to see whether the node can serve.',
  access: 'open',
  request: null,
  response: null,
});

/** Longest time that an order to be read-only can be given, seconds: a day. What shall last longer has no end. */
export const forcedSecondsMax = 86_400;

const forcedMode = z.object({
  node_id: nodeId,
  /** It is read-only by order. */
  forced: z.boolean(),
  /** When the order was given; null while there is none. */
  since: moment.nullable(),
  /** When it ends by itself; null while there is none, and for one without an end. */
  until: moment.nullable(),
  mode: z.enum(['read_only', 'read_write']),
});

export const forceMinorityMode = endpoint({
  method: 'POST',
  path: '/api/v1/cluster/force-minority-mode',
  summary:
    'Makes the node that answers read-only, with or without a majority, until DELETE ends it or the given time has passed; a restart does not end it. The node transfers its primaries where it can. Repeating it sets a new end and changes nothing else.',
  request: z.strictObject({
    /**
     * The order ends by itself after so many seconds, at most a second later; time in which the node is down counts.
     * The node is writable then if it has a majority. Default: no end, as a fence that ends unseen may be worse than
     * one that is forgotten; GET /health says in both cases that it is on.
     */
    ttl_seconds: z.int().min(1).max(forcedSecondsMax).optional(),
  }),
  response: forcedMode,
});

export const clearMinorityMode = endpoint({
  method: 'DELETE',
  path: '/api/v1/cluster/force-minority-mode',
  summary: 'Ends the forced read-only mode: the node is writable again if it has a majority.',
  request: null,
  response: forcedMode,
});
