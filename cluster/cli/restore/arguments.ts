/** The command line of `engram restore`. */
import { Option } from 'commander';
import { type PlaceAddress, toPlace } from '../backup/place.ts';
import { configPath } from '../config-path.ts';
import { toMomentMs } from '../moment.ts';
import {
  clusterIdOption,
  collect,
  configOption,
  type Grammar,
  jsonOption,
  refuse,
  requireSnapshot,
  toSnapshotId,
} from '../options.ts';
import type { Renames } from './rename.ts';

export type RestoreWork = {
  readonly kind: 'restore';
  readonly source: PlaceAddress;
  readonly snapshot: string;
  readonly clusterId?: string | undefined;
  /** Null: to the cut of the snapshot. */
  readonly until: { readonly ms: number; readonly archive: PlaceAddress } | null;
  /** Old names of nodes to new ones; empty: all keep theirs. */
  readonly renames: Renames;
  /** What the operator says; null: by what is known here. */
  readonly clusterEpoch: number | null;
  /** Path of the node's TOML file; null: everything has its default. */
  readonly config: string | null;
  readonly dryRun: boolean;
  readonly json: boolean;
};

export type RevertWork = Pick<RestoreWork, 'config' | 'dryRun' | 'json'> & {
  readonly kind: 'revert';
  readonly epoch: number;
};

type Options = {
  revert?: number;
  clusterId?: string;
  source?: string;
  snapshot?: string;
  until?: number;
  archive?: string;
  rename?: string[];
  clusterEpoch?: number;
  config?: string;
  dryRun?: true;
  json: boolean;
};

const notes = `
Stop all nodes first, then restore all of them from the same snapshot to the same time. The cluster gets a new epoch: it
refuses nodes that you left out until you restore them too. If only some nodes were restored, first decide which history
to keep: finish the restore on the others, or take it back with --revert. Never empty a data directory by hand.
The command moves the old data directory to DATA.before-restore-TIME and changes nothing in it. If a restore is
interrupted, run it again. A dry run also works while the node runs.

Use --rename to restore the cluster on other hosts: each new node gets the data of the node that it replaces. Give all
renames on every node, and use the new names in the configurations. Nodes that were given different renames refuse each
other. Keep the old cluster stopped, or separate its network from that of the new one.

With --until, the restored data has every write that was acknowledged before that time and none after it, according to
the timestamps of the primaries. This needs the logs of a majority of the copies of each space, from the snapshot on.

Exit codes
  0 success, 1 the restore is not possible and nothing was changed, 2 usage error

Examples
  engram restore --source file:///mnt/backups --snapshot ID --dry-run
  engram restore --source file:///mnt/backups --snapshot ID
  engram restore --source file:///mnt/backups --snapshot ID --archive file:///mnt/wal --until 2026-01-05T10:00:00Z
  engram restore --source file:///mnt/backups --snapshot ID --rename node-1=eu-1 --rename node-2=eu-2 --rename node-3=eu-3
  engram restore --revert 1`;

export const addRestore: Grammar<RestoreWork | RevertWork> = (program, env, choose) =>
  program
    .command('restore')
    .description('Restore a stopped node to a snapshot, or to a later point in time.')
    .usage('--source <url> --snapshot <id> [options]')
    .option(
      '--source <url>',
      'where the exports of the snapshot are, at any depth: file:///PATH or s3://BUCKET/PREFIX',
    )
    .option(
      '--snapshot <id>',
      'the snapshot to restore; `engram backup list --source URL` lists them',
      toSnapshotId,
    )
    .option(
      '--until <time>',
      'also replay the writes up to this time: 2026-01-05T10:00:00Z or Unix seconds',
      toMomentMs,
    )
    .option(
      '--archive <url>',
      'where `engram wal-backup` stored the logs of all nodes; required with --until',
    )
    .option(
      '--rename <old=new>',
      'the new node replaces the old one; repeat it for each name that changes, the same on all nodes',
      collect,
    )
    .option(
      '--cluster-epoch <n>',
      'the epoch that the other nodes report, if it is higher than here; for a node that lost its data',
      toEpoch,
    )
    .addOption(clusterIdOption())
    .addOption(
      new Option(
        '--revert <epoch>',
        'go back to the data from before the restore that began this epoch',
      )
        .argParser(toEpoch)
        .conflicts([
          'source',
          'snapshot',
          'until',
          'archive',
          'rename',
          'clusterEpoch',
          'clusterId',
        ]),
    )
    .addOption(configOption())
    .option('--dry-run', 'check everything, show what would be done, and change nothing')
    .addOption(jsonOption())
    .addHelpText('after', notes)
    .action((options: Options) => choose(toWork(options, configPath(options.config, env))));

function toWork(options: Options, config: string | null): RestoreWork | RevertWork {
  const common = { config, dryRun: options.dryRun ?? false, json: options.json };
  if (options.revert !== undefined) return { kind: 'revert', epoch: options.revert, ...common };
  return {
    kind: 'restore',
    source: toPlace(options.source, 'source'),
    snapshot: requireSnapshot(options.snapshot),
    until: toUntil(options),
    renames: toRenames(options.rename ?? []),
    clusterEpoch: options.clusterEpoch ?? null,
    clusterId: options.clusterId,
    ...common,
  };
}

function toEpoch(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  return refuse(`Unexpected cluster epoch \`${text}\`, expected a whole number from 1.`);
}

function toUntil({ until, archive }: Options): RestoreWork['until'] {
  if (until !== undefined) return { ms: until, archive: toPlace(archive, 'archive') };
  return archive === undefined
    ? null
    : refuse('Expected `--until TIME` together with `--archive URL`.');
}

const nodeName = /^[a-z0-9](?:[a-z0-9.-]{0,61}[a-z0-9])?$/;

function toRenames(texts: readonly string[]): Renames {
  const renames = new Map<string, string>();
  for (const text of texts) {
    const [before = '', after = '', ...rest] = text.split('=');
    if (![before, after].every((name) => nodeName.test(name)) || rest.length > 0)
      refuse(`Unexpected \`--rename ${text}\`, expected \`OLD=NEW\`, two names of nodes.`);
    if (renames.has(before)) refuse(`Expected one new name for \`${before}\`, got two.`);
    renames.set(before, after);
  }
  return renames;
}
