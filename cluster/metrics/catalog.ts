/** Every metric of a node, once: name, help, type, labels, buckets. `registry.ts` makes them real. */
import { routingStrategies } from '../node/spaces/routing.ts';
import { counter, gauge, type HistogramSpec, type MetricSpec } from './spec.ts';

export type { MetricSpec } from './spec.ts';

export const operations = ['store', 'recall', 'delete', 'query'] as const;
export type Operation = (typeof operations)[number];

export const operationErrors = ['timeout', 'unavailable', 'internal'] as const;
export type OperationError = (typeof operationErrors)[number];

/** Every edge that an objective names (20, 50, 90, 100, 200 ms, 1 s) is a bucket, so quantiles there are exact. */
const operationBuckets = [
  0.001, 0.0025, 0.005, 0.01, 0.02, 0.025, 0.05, 0.09, 0.1, 0.2, 0.25, 0.5, 1, 2.5, 5,
];

const lagBuckets = [0.001, 0.005, 0.01, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 30, 60];

/** From a disk with a cache of its own to one that is about to fail. */
const syncBuckets = [
  0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5,
];

export const catalog = {
  up: gauge('engram_up', '1 while the node answers.'),
  buildInfo: gauge('engram_build_info', 'Always 1; the label is the version of the program.', [
    'version',
  ]),
  nodeDraining: gauge('engram_node_draining', '1 while an operator drains the node.'),
  operations: counter(
    'engram_operations_total',
    'Operations on memories that clients sent to this node, failed ones included.',
    ['operation'],
    { operation: operations },
  ),
  operationErrors: counter(
    'engram_operation_errors_total',
    'Operations that failed through no fault of the client.',
    ['operation', 'error_type'],
    { operation: operations, error_type: operationErrors },
  ),
  operationDuration: {
    kind: 'histogram',
    name: 'engram_memory_operation_duration_seconds',
    help: 'Time from the last byte of the request to the response, including forwarding to another node. A batch counts once per kind of operation in it.',
    labels: ['operation'],
    initial: { operation: operations },
    buckets: operationBuckets,
  } satisfies HistogramSpec<'operation'>,
  inFlightOperations: gauge(
    'engram_in_flight_operations',
    'Operations on memories in progress, including those forwarded by other nodes.',
  ),
  shedRequests: counter(
    'engram_shed_requests_total',
    'Requests for memories that were refused unread because the node was overloaded. A batch counts once, and only here.',
  ),
  rateLimited: counter(
    'engram_rate_limited_requests_total',
    'Requests that were refused with 429, by whose limit they exceeded.',
    ['limit'],
    { limit: ['node', 'key'] },
  ),
  replicationLag: {
    kind: 'histogram',
    name: 'engram_replication_lag_seconds',
    help: 'Seconds from a write at the primary to its durable copy at a replica, observed at each acknowledgement; and once a second the age of the oldest write that a replica does not have (0 if it has all). For the space `_other`: once a second, the longest lag of all its spaces.',
    labels: ['space', 'replica'],
    buckets: lagBuckets,
  } satisfies HistogramSpec<'space' | 'replica'>,
  replicationLagSequences: gauge(
    'engram_replication_lag_sequences',
    'Writes that a replica does not have yet, for spaces whose primary is on this node. For the space `_other`: the most that any of its spaces lacks.',
    ['space', 'replica'],
  ),
  replicationBytes: counter(
    'engram_replication_bytes_total',
    'Bytes of replication messages that this node sent, including keep-alives; `direction` is always `sent`.',
    ['direction', 'replica', 'space'],
  ),
  routerRequests: counter(
    'engram_router_requests_total',
    'Client requests by where they were routed: to the primary, to the local copy, or to any copy of each space.',
    ['operation', 'strategy'],
    { operation: operations, strategy: routingStrategies },
  ),
  routerRetries: counter(
    'engram_router_retries_total',
    'Requests that were repeated because the node was not the primary or did not reply.',
    ['operation'],
    { operation: operations },
  ),
  routerFallbacks: counter(
    'engram_router_replica_fallback_total',
    'Recalls that were answered by a copy other than the first one asked.',
  ),
  routerOpenBreakers: gauge(
    'engram_router_circuit_breakers_open',
    'Spaces whose primary does not answer this node. Requests for them queue, and are refused when the queue is full.',
  ),
  underReplicatedSpaces: gauge(
    'engram_cluster_under_replicated_spaces',
    'Spaces whose primary is on this node and that have fewer live, up-to-date copies than configured (at most 1,000 writes and 2 s behind). Sum over nodes.',
  ),
  spacesWithoutQuorum: gauge(
    'engram_cluster_spaces_without_quorum',
    'Spaces with half or fewer of their copies alive, as seen by this node and its catalog.',
  ),
  partitioned: gauge(
    'engram_cluster_partitioned',
    '1 if this node has no majority or cannot reach a voter.',
  ),
  partitionState: gauge('engram_cluster_partition_state', '0 connected, 1 partitioned, 2 healing.'),
  partitionReachable: gauge(
    'engram_cluster_partition_reachable',
    'Voters that are alive, this node included.',
  ),
  voters: gauge('engram_cluster_voters', 'Nodes that count for the majority of the cluster.'),
  partitionTotal: gauge('engram_cluster_partition_total', 'The same as `engram_cluster_voters`.'),
  partitionRatio: gauge(
    'engram_cluster_partition_ratio',
    'Reachable voters as a share of all, 0 to 1.',
  ),
  partitionsDetected: counter(
    'engram_cluster_partitions_detected_total',
    'Number of times this node went from connected to partitioned.',
  ),
  partitionsHealed: counter(
    'engram_cluster_partitions_healed_total',
    'Number of times this node went from partitioned back to connected.',
  ),
  divergentCopies: gauge(
    'engram_cluster_divergent_copies',
    'Copies that differed at the last comparison by this node; the coordinator compares every 10 s.',
  ),
  divergence: gauge(
    'engram_cluster_divergence_count',
    'The same as `engram_cluster_divergent_copies`.',
  ),
  conflictsUnresolved: gauge(
    'engram_cluster_conflicts_unresolved',
    'Patterns with several versions, in spaces whose primary is on this node. Sum over nodes.',
  ),
  merkleMismatches: counter(
    'engram_gossip_merkle_mismatches_total',
    'Copies on this node whose memories differed from the primary at the same sequence.',
  ),
  merkleRepairs: counter(
    'engram_gossip_merkle_repairs_total',
    'Copies on this node that were repaired with the state of the primary.',
  ),
  messageDropRatio: gauge(
    'engram_gossip_message_drop_ratio',
    'Share of the last 200 gossip requests that got no response, 0 to 1.',
  ),
  gossipRounds: counter(
    'engram_consolidation_gossip_rounds_total',
    'Rounds in which patterns were compared with peers.',
  ),
  deltasTransferred: counter(
    'engram_consolidation_deltas_transferred_bytes_total',
    'Bytes of patterns that this node sent to and received from peers.',
  ),
  consolidationConflicts: counter(
    'engram_consolidation_conflicts_total',
    'Patterns that got several versions on this node.',
    ['type'],
    { type: ['concurrent_update'] },
  ),
  merkleCompare: {
    kind: 'histogram',
    name: 'engram_consolidation_merkle_compare_seconds',
    help: 'Time from the first request about a differing tree to the last pattern that was transferred.',
    labels: [],
    buckets: [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5],
  } satisfies HistogramSpec<never>,
  consolidationRuns: counter(
    'engram_consolidation_runs_total',
    'Runs of consolidation, including those that found nothing to do.',
  ),
  consolidationFailures: counter(
    'engram_consolidation_failures_total',
    'Runs of consolidation that failed.',
  ),
  consolidationLastSuccess: gauge(
    'engram_consolidation_last_success_timestamp_seconds',
    'Unix time of the last successful run. A run that found nothing to do counts as successful, and so does the start of the node.',
  ),
  consolidationFreshness: gauge(
    'engram_consolidation_freshness_seconds',
    'Seconds since the last successful run.',
  ),
  imbalance: gauge(
    'engram_cluster_imbalance_ratio',
    'Imbalance of primaries or of copies over the nodes that may hold them, whichever is larger: max(0, (most - ceil(mean)) / mean).',
  ),
  spacesPerNode: gauge(
    'engram_cluster_spaces_per_node',
    'Copies of spaces on a node according to the catalog, primaries included.',
    ['node'],
  ),
  rebalancePlans: counter(
    'engram_cluster_rebalance_plans_total',
    'Rebalances that this node started as coordinator, automatic and requested ones.',
  ),
  rebalanceStuck: gauge(
    'engram_cluster_rebalance_stuck',
    '1 while the newest rebalance is stuck: it is open, and nothing has moved on for `cluster.rebalance.stuck_after`.',
  ),
  memberState: gauge(
    'engram_cluster_member_state',
    'Every node of the cluster as this node sees it: 0 alive, 1 suspect, 2 dead or not heard of, 3 stopped in good order, 4 drained and then stopped.',
    ['member'],
  ),
  membersAlive: gauge(
    'engram_cluster_membership_alive',
    'Members this node sees alive, itself included.',
  ),
  membersSuspect: gauge('engram_cluster_membership_suspect', 'Members this node suspects.'),
  membersDead: gauge(
    'engram_cluster_membership_dead',
    'Members this node considers dead, or has not heard of since its start.',
  ),
  membersLeft: gauge(
    'engram_cluster_membership_left',
    'Members that left gracefully and still count for the majority.',
  ),
  members: gauge(
    'engram_cluster_members',
    'Members in any state, except decommissioned and forgotten ones.',
  ),
  snapshotLastSuccess: gauge(
    'engram_snapshot_last_success_timestamp_seconds',
    'Unix time of the newest complete snapshot on this node; 0 if it has none.',
  ),
  assignments: counter(
    'engram_cluster_assignments_total',
    'Number of times the copies of a space were assigned or changed, for all spaces, according to the catalog of this node.',
  ),
  walLastSequence: gauge(
    'engram_wal_last_sequence',
    'Sequence of the last durable record in the write-ahead log.',
  ),
  walSync: {
    kind: 'histogram',
    name: 'engram_wal_sync_duration_seconds',
    help: 'Time of a write to the write-ahead log until it is durable (fsync). Records that wait at the same time share one.',
    labels: [],
    buckets: syncBuckets,
  } satisfies HistogramSpec<never>,
  diskFree: gauge(
    'engram_disk_free_bytes',
    'What the node can still write to the file system of its data directory.',
  ),
  diskSize: gauge(
    'engram_disk_size_bytes',
    'Size of the file system of the data directory, without its reserved blocks.',
  ),
  certificateExpiry: gauge(
    'engram_certificate_expiry_timestamp_seconds',
    'Unix time at which the TLS certificate that this node uses expires. No series without TLS.',
  ),
  clock: gauge(
    'engram_clock_timestamp_seconds',
    'Unix time according to the clock of the node. The function `timestamp()` of this metric is the time according to Prometheus.',
  ),
  processStart: gauge(
    'process_start_time_seconds',
    'Unix time at which the process of the node started.',
  ),
  processCpu: counter(
    'process_cpu_seconds_total',
    'CPU time that the process has used, in user and system mode.',
  ),
  processMemory: gauge('process_resident_memory_bytes', 'Main memory that the process occupies.'),
  tcpSent: counter('engram_tcp_sent_segments_total', 'TCP segments that the host or pod sent.'),
  tcpRetransmitted: counter(
    'engram_tcp_retransmitted_segments_total',
    'TCP segments that the host or pod sent again. Both counters stay 0 except on Linux.',
  ),
  openFiles: gauge(
    'process_open_fds',
    'Open file descriptors of the process, connections included. On Linux only.',
  ),
  openFilesMax: gauge(
    'process_max_fds',
    'Number of file descriptors that the process may open. On Linux only.',
  ),
} as const satisfies Record<string, MetricSpec>;

export type Catalog = typeof catalog;
