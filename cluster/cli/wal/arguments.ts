/** The command lines of `engram wal-backup` and `engram wal-replay`. */
import { resolve } from 'node:path';
import { type PlaceAddress, toPlace } from '../backup/place.ts';
import { configPath } from '../config-path.ts';
import { momentForms, toMomentMs } from '../moment.ts';
import { collect, configOption, type Grammar, jsonOption, refuse } from '../options.ts';

export type WalBackupWork = {
  readonly kind: 'wal-backup';
  readonly to: PlaceAddress;
  /** All places with snapshots that still need logs; none: all of the log stays. */
  readonly pruneFor: readonly PlaceAddress[];
  /** Absolute path; null: as the configuration says, always so with `pruneFor`. */
  readonly dataDir: string | null;
  /** Path of the node's TOML file; null: everything has its default. */
  readonly config: string | null;
  readonly json: boolean;
};

export type WalReplayWork = {
  readonly kind: 'wal-replay';
  readonly archive: PlaceAddress;
  /** Unix milliseconds; null: from the beginning. */
  readonly fromMs: number | null;
  readonly toMs: number;
  readonly config: string | null;
  readonly dryRun: boolean;
  /** Count the writes in this node's data, instead of those in the archive. */
  readonly own: boolean;
  readonly json: boolean;
};

type Shared = { config?: string; json: boolean };
type BackupOptions = Shared & { to?: string; pruneFor?: string[]; dataDir?: string };
type ReplayOptions = Shared & {
  archive?: string;
  from?: number;
  to?: number;
  dryRun?: true;
  own?: true;
};

const backupNotes = `
Each run copies everything that is not in the archive yet, however long ago the last run was, and writes the manifest
last. You can interrupt and repeat it at any time. Run it on every node every few minutes, whether the node is running
or stopped: if a disk is lost, you lose what was written after the last run.
A segment that is missing or damaged in the archive is copied again. If the node no longer has it, the command fails
until you take a new snapshot.
With --prune-for, the archived log starts an hour before the oldest snapshot in these locations, or before the oldest
one on the node that is less than a day old: export each snapshot within a day. Name every location with exports: a
snapshot in any other location loses the log that you need to restore it to a later time. If one of the locations has no
snapshot, the whole log is kept.
Set \`backup.wal_archive_keep\` to more than the time between two runs, so that no part of the log is removed before it is
copied.

Exit codes
  0 success, 1 the command failed or a part of the log can no longer be copied, 2 usage error

Examples
  engram wal-backup --to file:///mnt/wal --config /etc/engram/engram.toml
  engram wal-backup --to s3://backups/engram/wal --prune-for s3://backups/engram
  engram wal-backup --to s3://backups/engram/wal --data-dir /var/lib/engram/data`;

const replayNotes = `
Without --dry-run, the node must be stopped, restored by \`engram restore\` without --until, and not started since.
\`engram restore --until TIME\` does both steps in one.

Exit codes
  0 success, 1 the replay is not possible, 2 usage error

Examples
  engram wal-replay --archive file:///mnt/wal --from 1767607200 --to 1767610800 --dry-run
  engram wal-replay --archive file:///mnt/wal --to 2026-01-05T11:00:00Z`;

export const addWalBackup: Grammar<WalBackupWork> = (program, env, choose) =>
  program
    .command('wal-backup')
    .description("Copy a node's write-ahead log to other storage, for point-in-time recovery.")
    .usage('--to <url> [options]')
    .option(
      '--to <url>',
      'file:///PATH or s3://BUCKET/PREFIX, the same for all nodes: each node has its own folder there',
    )
    .option(
      '--prune-for <url>',
      'where `engram backup export` stores snapshots; repeat it for each such location. Log files that none of these snapshots needs are removed',
      collect,
    )
    .addOption(configOption())
    .option(
      '--data-dir <dir>',
      'the data directory, if no configuration gives it. Not with --prune-for: snapshots may be elsewhere',
    )
    .addOption(jsonOption())
    .addHelpText('after', backupNotes)
    .action(({ to, pruneFor = [], dataDir, config, json }: BackupOptions) => {
      if (dataDir !== undefined && pruneFor.length > 0)
        refuse(
          'Unexpected `--data-dir` with `--prune-for`, expected `--config FILE`: it gives the snapshot folder of the node, whose snapshots need the log until they are exported.',
        );
      choose({
        kind: 'wal-backup',
        to: toPlace(to, 'to'),
        pruneFor: pruneFor.map((text) => toPlace(text, 'prune-for')),
        dataDir: dataDir === undefined ? null : resolve(dataDir),
        config: configPath(config, env),
        json,
      });
    });

export const addWalReplay: Grammar<WalReplayWork> = (program, env, choose) =>
  program
    .command('wal-replay')
    .description(
      'Show the contents of a log archive, or replay them into a restored data directory.',
    )
    .usage('--archive <url> --to <time> [options]')
    .option('--archive <url>', 'where `engram wal-backup` stored the logs of all nodes')
    .option('--to <time>', 'end of the range: 2026-01-05T10:00:00Z or Unix seconds', toMomentMs)
    .option(
      '--from <time>',
      'start of the range; default: everything in the archive. A replay always starts at the snapshot',
      toMomentMs,
    )
    .addOption(configOption())
    .option('--dry-run', 'only show what each log has in that range, for each space')
    .option(
      '--own',
      "with --dry-run: count the writes in that range that this node's data has, including those that are not archived yet",
    )
    .addOption(jsonOption())
    .addHelpText('after', replayNotes)
    .action((options: ReplayOptions) => {
      const { from: fromMs = null, to: toMs, dryRun = false, own = false, json } = options;
      const archive = toPlace(options.archive, 'archive');
      if (toMs === undefined) refuse(`Expected an end time: add \`--to TIME\`, ${momentForms}.`);
      if (fromMs !== null && fromMs > toMs) refuse('Expected `--from` to be before `--to`.');
      if (own && !dryRun) refuse('Expected `--dry-run` together with `--own`.');
      const config = configPath(options.config, env);
      choose({ kind: 'wal-replay', archive, fromMs, toMs, config, dryRun, own, json });
    });
