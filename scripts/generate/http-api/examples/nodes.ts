/** Examples of single nodes: how they are, and orders to them. */
import { type Example, nodeIds } from './example.ts';

const moment = '2026-01-05T10:00:00.004Z';
const stopping = {
  status: 'shutting_down',
  node_id: 'node-1',
  message: 'The node leaves the cluster, finishes its requests and exits.',
};

export const nodeExamples: readonly Example[] = [
  {
    endpoint: 'getHealth',
    title: 'The node is ready.',
    response: {
      status: 'healthy',
      reasons: [],
      service: 'engram',
      version: '0.3.0',
      timestamp: moment,
      node_id: 'node-1',
      draining: false,
      initialized: true,
    },
  },
  { endpoint: 'getAlive', title: 'The process is alive.', response: '' },
  {
    endpoint: 'getClients',
    title: 'One client, on a node without keys.',
    response: {
      late: 0,
      failed: 0,
      clients: [
        {
          key_id: null,
          name: 'anonymous',
          address: '10.0.1.50',
          requests: 240,
          duration_ms: 910,
          other_requests: 6,
        },
      ],
    },
  },
  {
    endpoint: 'getPartitionStatus',
    title: 'All nodes reach each other.',
    response: {
      node_id: 'node-1',
      partitioned: false,
      is_majority: true,
      mode: 'read_write',
      state: 'connected',
      reachable: 4,
      total: 4,
      since: moment,
      forced: false,
      forced_until: null,
      unreachable: [],
      missing: [],
      suspected_cause: null,
      members: nodeIds.map((id) => ({ id, state: 'alive' })),
    },
  },
  {
    endpoint: 'getMetrics',
    title: 'Metrics in the Prometheus text format.',
    response: '# HELP engram_up 1 while the node answers.',
  },
  {
    endpoint: 'getMetricsUpstream',
    title: 'The same response under the other path.',
    response: '# HELP engram_up 1 while the node answers.',
  },
  {
    endpoint: 'getNodes',
    title: 'The load of each node.',
    response: nodeIds.map((id) => ({
      id,
      state: 'alive',
      version: '0.3.0',
      disk_used_pct: 41.3,
      memory_used_pct: 62.8,
      cpu_pct: 7.5,
      io_wait_pct: 0.2,
      spaces: 1,
      data_bytes: 18_432,
      memory_bytes: 92_274_688,
    })),
  },
  {
    endpoint: 'getNode',
    title: 'The spaces of node-2.',
    params: { id: 'node-2' },
    response: {
      id: 'node-2',
      state: 'alive',
      version: '0.3.0',
      http_address: 'http://10.0.1.11:7432',
      primary_spaces: ['notes'],
      replica_spaces: [],
      draining: false,
      decommissioning: false,
      safe_to_stop: true,
    },
  },
  {
    endpoint: 'getBalance',
    title: 'One space on four nodes cannot be balanced better.',
    response: {
      imbalance: 0,
      max_imbalance: 0,
      threshold: 0.2,
      per_node: nodeIds.map((id) => ({
        node_id: id,
        primary_spaces: id === 'node-2' ? 1 : 0,
        replica_spaces: id === 'node-2' || id === 'node-4' ? 0 : 1,
        bytes: 18_432,
      })),
    },
  },
  {
    endpoint: 'getClusterHealthUpstream',
    title: 'The state of the cluster.',
    response: {
      node_id: 'node-1',
      stats: { alive: 3, suspect: 0, dead: 0, left: 0, total: 3 },
      partition: { state: 'connected', reachable_nodes: 3, total_nodes: 4 },
      epoch: { number: 0, recovery: null, refused: null, foreign: [] },
      assignments: {
        cached_spaces: 1,
        per_node: [{ node_id: 'node-1', primary_spaces: 0 }],
      },
      replication: {
        replicas: [
          {
            space: 'notes',
            replica: 'node-1',
            local_sequence: 5,
            replicated_sequence: 5,
            lag: 0,
          },
        ],
      },
      router: {
        requests_total: 7,
        retries_total: 0,
        replica_fallback_total: 0,
        open_breakers: 0,
        breakers: [],
      },
    },
  },
  {
    endpoint: 'forceMinorityMode',
    title: 'Force the node into read-only mode for an hour.',
    body: { ttl_seconds: 3_600 },
    response: {
      node_id: 'node-1',
      forced: true,
      since: moment,
      until: '2026-01-05T11:00:00.004Z',
      mode: 'read_only',
    },
  },
  {
    endpoint: 'clearMinorityMode',
    title: 'End the forced read-only mode.',
    response: { node_id: 'node-1', forced: false, since: null, until: null, mode: 'read_write' },
  },
];

/** These end the node that answers. */
export const stopExamples: readonly Example[] = [
  { endpoint: 'shutdown', title: 'The node leaves the cluster and exits.', response: stopping },
];
