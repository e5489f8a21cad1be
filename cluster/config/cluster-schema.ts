/** The part of the configuration that says how nodes find each other, watch each other and share the spaces. */
import * as z from 'zod';
import { ackModes } from '../model/ack-mode.ts';
import { address, duration, only, unused } from './values.ts';

const swim = z.strictObject({
  bind_addr: address.optional().describe('Other name of `cluster.network.swim_bind`.'),
  ping_interval: duration
    .optional()
    .describe('Time between two probes by one node. Default: by profile, `500ms` or `200ms`.'),
  ack_timeout: duration
    .optional()
    .describe(
      'How long a probe may stay unanswered before other members are asked to probe. Default: `500ms` or `100ms`.',
    ),
  suspicion_timeout: duration
    .optional()
    .describe(
      'A suspect member that does not refute the suspicion is declared dead after this time. Default: `5s` or `1s`.',
    ),
  indirect_probes: z
    .int()
    .min(0)
    .max(16)
    .optional()
    .describe(
      'How many other members are asked to probe a member that did not answer. Default: 3.',
    ),
  gossip_batch: z
    .int()
    .min(1)
    .max(1_000)
    .optional()
    .describe('Maximum number of membership updates in one datagram. Default: as many as fit.'),
  dead_reprobe_interval: duration
    .optional()
    .describe('How often dead members and seeds are contacted again. Default: `1s` or `400ms`.'),
});

const noLookup = 'only the nodes in `cluster.discovery.seed_nodes` are contacted';

const discovery = z.strictObject({
  type: only('static', 'seeds are not looked up in DNS or Consul; list them in `seed_nodes`')
    .default('static')
    .describe('How seeds are found: by the list below. `dns` and `consul` are refused.'),
  seed_nodes: z
    .array(address)
    .optional()
    .describe('SWIM addresses to join. List every node, this one included, on every node.'),
  service: unused(z.string(), noLookup),
  port: unused(z.int().min(0).max(65_535), noLookup),
  refresh_interval: unused(duration, noLookup),
  addr: unused(z.string(), noLookup),
  service_name: unused(z.string(), noLookup),
  tag: unused(z.string(), noLookup),
});

const network = z.strictObject({
  swim_bind: address.optional().describe('`ip:port` of the SWIM socket. Default: `0.0.0.0:7946`.'),
  advertise_addr: address
    .optional()
    .describe(
      "Address at which other nodes reach the SWIM socket. Default: `swim_bind`, or the node's name if that is a wildcard.",
    ),
  api_bind: unused(
    address,
    'there is no gRPC; nodes and clients use the address in `server.http_bind`',
  ),
  max_message_size: unused(
    z.int().min(1),
    'a message between nodes may have 64 MiB; `cluster.replication.catch_up_batch_bytes` bounds an append',
  ),
  connection_pool_size: unused(
    z.int().min(1),
    'connections between nodes are opened when needed and closed after 25 s without traffic',
  ),
});

const gossip = z.strictObject({
  interval: duration
    .optional()
    .describe(
      'Time between two rounds in which a node compares what consolidation found with its peers. Default: by profile, `5s` or `500ms`.',
    ),
  fanout: z.int().min(1).max(16).default(3).describe('Peers asked in each round.'),
  max_patterns_per_sync: z
    .int()
    .min(1)
    .max(1_000)
    .default(100)
    .describe('Maximum number of patterns in one message.'),
  merkle_depth: unused(
    z.int().min(1).max(32),
    'the trees of all nodes have 12 levels, so that their hashes can be compared',
    12,
  ),
});

const blind =
  'placement ignores racks and zones; it spreads copies by name, load and number of copies';

const replication = z.strictObject({
  factor: z
    .int()
    .min(0)
    .max(6)
    .default(2)
    .describe(
      'Copies of each space besides the primary. After a change, each space gets or loses copies at its next repair.',
    ),
  timeout: duration
    .optional()
    .describe(
      'An append without an answer is repeated after this time. At most the time after which a silent primary is replaced: `3s` or `600ms`. Default: by profile, `1s` or `200ms`.',
    ),
  ack_mode: z
    .enum(ackModes)
    .optional()
    .describe(
      'When a primary acknowledges a store: `quorum`, when a majority has it on disk; `async`, when the primary has it on disk, so a failover loses writes that no other copy has. A mode set for the whole cluster with `POST /api/v1/cluster/replication/config` takes precedence. Default: `quorum`.',
    ),
  batch_size: z
    .int()
    .min(1)
    .max(10_000)
    .optional()
    .describe(
      'Maximum number of entries in one append. A size set for the whole cluster takes precedence. Default: 100.',
    ),
  batch_delay: unused(
    duration,
    'no append waits for a batch to fill: each takes all entries that arrived during the previous one',
  ),
  catch_up_batch_bytes: z
    .int()
    .min(4_096)
    .max(16 * 1024 * 1024)
    .optional()
    .describe(
      'Approximate size of one append, bytes. A larger entry is sent alone. Default: 2 MiB.',
    ),
  placement: only(
    'random',
    'placement ignores racks and zones, so one failure could affect all copies of a space',
  )
    .optional()
    .describe(
      'Copies are spread by name, load and number. `rackaware` and `zoneaware` are refused.',
    ),
  jump_buckets: unused(z.int().min(1), 'spaces are assigned to nodes directly, without buckets'),
  rack_penalty: unused(z.number().min(0).max(1), blind),
  zone_penalty: unused(z.number().min(0).max(1), blind),
  lag_threshold: unused(
    duration,
    'the threshold is in the alert rules; the metric is `engram_replication_lag_seconds`',
  ),
  compression: unused(
    z.enum(['none', 'lz4', 'zstd']),
    'entries are sent uncompressed; plan the bandwidth accordingly',
    'none',
  ),
  io_uring_enabled: unused(z.boolean(), 'the log is written with ordinary writes and syncs', false),
});

const partition = z.strictObject({
  majority_threshold: unused(
    z
      .number()
      .min(0.5, {
        error:
          'expected 0.5 or more: otherwise both sides of a partition could accept writes and diverge',
      })
      .max(1),
    'a majority always needs more than half of the nodes; a side with half or fewer is read-only',
  ),
  detection_window: duration
    .optional()
    .describe(
      'How long a node must reach all voters after a partition before it counts as connected again. Default: by profile, `2s` or `500ms`.',
    ),
  check_interval: unused(duration, 'membership changes take effect at once'),
});

const rebalance = z.strictObject({
  auto: z
    .boolean()
    .default(true)
    .describe(
      'Move copies and primaries automatically when nodes join or leave and when the imbalance exceeds the threshold.',
    ),
  threshold: z
    .number()
    .min(0)
    .default(0.2)
    .describe('Tolerated imbalance, as `GET /api/v1/cluster/balance` reports it.'),
  bandwidth: z
    .int()
    .min(1_000)
    .default(125_000_000)
    .describe('Bandwidth between the nodes, bytes per second; 125,000,000 is 1 Gbit/s.'),
  max_bandwidth_ratio: z
    .number()
    .gt(0)
    .max(1)
    .default(0.3)
    .describe('Share of the bandwidth that one node may use for filling new copies, above 0.'),
  max_concurrent_moves: z
    .int()
    .min(1)
    .max(64)
    .default(2)
    .describe('Number of moves that run at the same time in the whole cluster.'),
  settle_delay: duration
    .optional()
    .describe(
      'How long the membership must be unchanged before copies are moved. Default: by profile, `30s` or `5s`.',
    ),
  stuck_after: duration
    .optional()
    .describe(
      'A rebalance without progress for this long is reported as stuck. Default: by profile, `60s` or `10s`.',
    ),
});

export const clusterTable = z.strictObject({
  enabled: z
    .boolean()
    .default(false)
    .describe('If false, the node runs alone, without SWIM, and initializes itself.'),
  node_id: z
    .string()
    .regex(/^(?:[a-z0-9](?:[a-z0-9.-]{0,61}[a-z0-9])?)?$/, {
      error: 'expected a host name: `a-z`, `0-9` and inner `-` or `.`, 1 to 63 characters',
    })
    .optional()
    .describe(
      'Name of the node, equal to its host name. Default, also for an empty one: the host name up to its first dot.',
    ),
  discovery: discovery.prefault({}),
  seed_nodes: z
    .strictObject({
      addrs: z.array(address).optional().describe('Other name of `cluster.discovery.seed_nodes`.'),
    })
    .prefault({}),
  swim: swim.prefault({}),
  network: network.prefault({}),
  gossip: gossip.prefault({}),
  replication: replication.prefault({}),
  partition: partition.prefault({}),
  rebalance: rebalance.prefault({}),
});
