/**
 * The configuration file: every key with its type, default and effect, which are also the reference page. Unknown keys
 * are refused. Keys of upstream's files that do nothing here are `unused`, with the reason.
 */
import * as z from 'zod';
import { clusterTable } from './cluster-schema.ts';
import { routerTable } from './router-schema.ts';
import { securityTable, tlsTable } from './security-schema.ts';
import { duration, only, path, unused } from './values.ts';

const noTiers = 'memories are not tiered: all memories of a space are in RAM and on disk';

const persistence = z.strictObject({
  data_root: path
    .optional()
    .describe(
      'Data directory of the node; created if missing. `~/` is the home of its user. Default: `./engram-data`.',
    ),
  segment_bytes: z
    .int()
    .min(4_096)
    .default(16 * 1024 * 1024)
    .describe('Approximate size of one file of the write-ahead log, bytes.'),
  checkpoint_bytes: z
    .int()
    .min(4_096)
    .default(32 * 1024 * 1024)
    .describe(
      'Amount of log after which a checkpoint is written and the log is shortened, bytes. At least the size of the previous checkpoint; it may happen up to a quarter earlier.',
    ),
  reserve_bytes: z
    .int()
    .min(0)
    .default(1024 ** 3)
    .describe(
      'Limit of the space that the node holds back in the folder `reserve` of its data directory, which you can delete when the disk is full, bytes. The reserve is twice the size of the log and checkpoints, at least 4 MiB, and at most 5 % of the volume. It grows only while a quarter of the volume stays free. `0` turns it off.',
    ),
  hot_capacity: unused(z.int().min(0), noTiers),
  warm_capacity: unused(z.int().min(0), noTiers),
  cold_capacity: unused(z.int().min(0), noTiers),
});

const backup = z.strictObject({
  dir: path
    .optional()
    .describe(
      'Folder for snapshots; created if missing. Default: `snapshots` in the data directory.',
    ),
  wal_archive_keep: duration
    .default(0)
    .describe(
      'How long log files are kept in `wal-archive` in the data directory after a checkpoint has replaced them. Default: `0s`, not at all.',
    ),
});

const test = z.strictObject({
  faults: z
    .boolean()
    .default(false)
    .describe(
      'If true, `/__test__/faults` exists and injects faults into this node on request. For test nodes only.',
    ),
  faults_file: path
    .optional()
    .describe(
      'A JSON file with the faults to start with, in the form of `POST /__test__/faults`. Default: the file of a test machine, if there is one.',
    ),
  time_scale: z
    .number()
    .min(0.05)
    .max(20)
    .default(1)
    .describe(
      'Multiplies all intervals and timeouts of membership, replication, repair, rebalancing, gossip and consolidation, both those of the profile and those in this file. Use the same value on all nodes. No interval becomes shorter than 5 ms. Request deadlines and retention times are not affected.',
    ),
});

const consolidation = z.strictObject({
  interval: duration
    .optional()
    .describe('Time between two runs. Default: by profile, `300s` or `30s`.'),
  min_episodes: z
    .int()
    .min(1)
    .max(10_000)
    .default(10)
    .describe('Spaces with fewer memories are not consolidated.'),
  max_episodes: z
    .int()
    .min(1)
    .max(10_000)
    .default(100)
    .describe('Number of memories that a run reads, newest first.'),
});

export const configFile = z
  .strictObject({
    profile: z
      .enum(['default', 'fast'])
      .default('default')
      .describe('Timings: `default` has the documented ones, `fast` is for tests on one machine.'),
    cluster: clusterTable.prefault({}),
    router: routerTable.prefault({}),
    server: z
      .strictObject({
        http_bind: z
          .string()
          .min(1)
          .optional()
          .describe(
            '`host` or `host:port` of the HTTP server. Default: the host of `swim_bind`, or `127.0.0.1` for a node alone; port 7432.',
          ),
        names: z
          .array(z.string().min(1))
          .default([])
          .describe(
            'Names that clients use in the address of this node, besides `cluster.node_id`, the host name and the name in `advertise_addr`. Without API keys, a request for any other name is refused.',
          ),
        tls: tlsTable
          .optional()
          .describe('With this table the node serves HTTPS instead of HTTP, also to other nodes.'),
      })
      .prefault({}),
    persistence: persistence.prefault({}),
    backup: backup.prefault({}),
    memory_spaces: z
      .strictObject({
        default_space: only('default', 'a request without a space uses that one')
          .optional()
          .describe('The space of requests that do not name one. Only the default is accepted.'),
        bootstrap_spaces: unused(
          z.array(z.string()),
          'a space is created by its first write, or by `POST /api/v1/spaces`',
        ),
      })
      .prefault({}),
    security: securityTable.prefault({}),
    test: test.prefault({}),
    consolidation: consolidation.prefault({}),
    feature_flags: z
      .strictObject({
        spreading_api_beta: unused(z.boolean(), 'this node has no spreading API', false),
      })
      .prefault({}),
    log: z
      .strictObject({
        level: z
          .enum(['debug', 'info', 'warn', 'error'])
          .default('info')
          .describe('Minimum level of the lines that are logged.'),
      })
      .prefault({}),
  })
  .superRefine(({ cluster: { network, swim: swimTable, discovery, seed_nodes } }, context) => {
    const twice = (where: string[], other: string): void => {
      context.addIssue({
        code: 'custom',
        path: where,
        message: `expected only one of this and \`${other}\``,
      });
    };
    if (network.swim_bind !== undefined && swimTable.bind_addr !== undefined) {
      twice(['cluster', 'swim', 'bind_addr'], 'cluster.network.swim_bind');
    }
    if (discovery.seed_nodes !== undefined && seed_nodes.addrs !== undefined) {
      twice(['cluster', 'seed_nodes', 'addrs'], 'cluster.discovery.seed_nodes');
    }
  });

export type ConfigFile = z.infer<typeof configFile>;
