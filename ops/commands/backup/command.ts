// `backup …`: snapshots of the whole cluster.
import { during, examples, OpsCommand, plan, type SetExitCode } from '../../cli/options.ts';

const commands = () => import('./snapshots.ts');

const scheduled = () => import('./run.ts');

const within = ['--within <duration>', 'give up waiting after this time', '5m'] as const;

export function backupCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('backup')
    .description('Take snapshots of the whole cluster, and follow their progress.')
    .examples('backup snapshot --wait', 'backup run --destination s3://backups/engram');
  group
    .command('snapshot')
    .description('Take a snapshot of all spaces at one moment.')
    .option('--description <text>', 'purpose of the snapshot')
    .option('--wait', 'wait until it is complete; exit code 1 if it failed')
    .option(...within)
    .clusterOptions()
    .examples('backup snapshot --description "before the upgrade" --wait')
    .action(async (options) => exit(await (await commands()).backupSnapshot(options)));
  group
    .command('status')
    .description('Show the progress of a snapshot on each node.')
    .argument('<id>', 'id of the snapshot')
    .clusterOptions()
    .examples('backup status snap_2026_01_05_10_00_00')
    .action(async (id, options) => exit(await (await commands()).backupStatus(id, options)));
  group
    .command('wait')
    .description('Wait until a snapshot is complete. Exit code 1 if it failed.')
    .argument('<id>', 'id of the snapshot')
    .option(...within)
    .clusterOptions()
    .examples('backup wait snap_2026_01_05_10_00_00 --within 10m')
    .action(async (id, options) => exit(await (await commands()).backupWait(id, options)));
  group
    .command('list')
    .description('List the snapshots on live nodes, newest first.')
    .clusterOptions()
    .examples('backup list', 'backup list --json')
    .action(async (options) => exit(await (await commands()).backupList(options)));
  addBackupRun(group, exit);
  addBackupCheck(group, exit);
  group
    .command('archive')
    .description(
      'Copy the log of every node to `wal` below the destination, and prune what no export there needs. Exit code 1 if a node failed.',
    )
    .requiredOption('--destination <url>', 'location of all exports, as for `backup run`')
    .option('--no-prune', 'also keep the logs that no snapshot needs any more')
    .clusterOptions()
    .examples('backup archive --destination s3://backups/engram')
    .action(async (options) => exit(await (await scheduled()).backupArchive(options)));
  addBackupChoose(group);
  return group;
}

function addBackupChoose(group: OpsCommand): void {
  group
    .command('choose')
    .description(
      'Name the snapshot, the nodes and the epoch for a restore of this cluster. Only reads, and works while the nodes are stopped. Exit code 1 if it is refused.',
    )
    .requiredOption('--source <url>', 'location of all exports')
    .option(
      '--target-time <time>',
      'the time to restore to, as a date with its zone or in Unix seconds; default: the newest snapshot',
    )
    .option('--without <nodes>', 'nodes that are switched off or gone, and will not be restored')
    .clusterOptions()
    .examples('backup choose --source file:///mnt/backups --target-time 1767607200')
    .action(async (options) => (await import('./choose.ts')).chooseBackup(options));
  group
    .command('restore')
    .description(
      'Take the whole cluster back to one moment. All nodes stop meanwhile, and keep their present data in another folder or volume. Run the command again to continue.',
    )
    .requiredOption(
      '--source <url>',
      'location of all exports; the archived logs are in `wal` below it',
    )
    .requiredOption(
      '--to <time>',
      'the last good moment, such as "2026-01-05 09:59 UTC", or Unix seconds',
    )
    .option('--without <nodes>', 'nodes that are switched off or gone, and will not be restored')
    .option(
      '--revert',
      'return to the data from before the restore to this moment, also if that is half done',
    )
    .option('--within <duration>', 'maximum time for each part', '6h')
    .addOption(plan())
    .addOption(during())
    .clusterOptions()
    .examples('backup restore --source file:///mnt/backups --to "2026-01-05 09:59 UTC" --dry-run')
    .action(async (options) => (await import('./restore.ts')).restoreCluster(options));
}

function addBackupRun(group: OpsCommand, exit: SetExitCode): void {
  group
    .command('verify')
    .description(
      'Check that a snapshot is complete, that its copies are equal, and that every node still has its part. Exit code 1 if not.',
    )
    .requiredOption('--snapshot <id>', 'id of the snapshot')
    .clusterOptions()
    .examples('backup verify --snapshot snap_2026_01_05_10_00_00')
    .action(async (options) => exit(await (await commands()).backupVerify(options)));
  group
    .command('check-restore')
    .description(
      'Check a recovery: all nodes were restored together to the target time, all copies are equal, and the cluster has exactly the writes that were acknowledged before the target time. Exit code 1 if not.',
    )
    .requiredOption(
      '--target-time <time>',
      'target time of the recovery, as a date with its zone or in Unix seconds',
    )
    .option(
      '--history <files...>',
      'histories that `engram-ops load write` recorded, to compare with',
    )
    .clusterOptions()
    .examples('backup check-restore --target-time 1767607200 --history writes.jsonl')
    .action(async (options) =>
      exit(await (await import('./check-restore.ts')).backupCheckRestore(options)),
    );
  group
    .command('run')
    .description(
      'Make a complete backup, usually on a schedule: take a snapshot, export it on every node, verify the export, and only then prune. Exit code 1 if any step failed.',
    )
    .requiredOption(
      '--destination <url>',
      'location of all exports: file:///PATH or s3://BUCKET/PREFIX',
    )
    .option(
      '--keep-last <count>',
      'prune, but always keep this many of the newest restorable snapshots',
    )
    .option('--older-than <age>', 'prune only snapshots that are older than this, such as 30d')
    .option(
      '--keep-local <count>',
      "also prune the snapshots on the nodes' own disks, and keep this many of the newest",
    )
    .option('--description <text>', 'purpose of the snapshot', 'scheduled')
    .option(...within)
    .clusterOptions()
    .addHelpText(
      'after',
      `
The command logs in to every node by ssh and runs \`engram backup export\` there with \`sudo\`. In the destination, each
snapshot of each node gets its own folder. One of the nodes verifies and prunes. For a bucket, each node reads the AWS_…
variables from its /etc/engram/backup.env. On Kubernetes, the export runs in each pod, with the pod's variables.
${examples([
  'backup run --destination s3://backups/engram --keep-last 7 --older-than 30d',
  'backup run --destination file:///mnt/backups --nodes node-1,node-2,node-3',
])}`,
    )
    .action(async (options) => exit(await (await scheduled()).backupRun(options)));
}

function addBackupCheck(group: OpsCommand, exit: SetExitCode): void {
  group
    .command('prune')
    .description(
      "Delete old snapshots from the nodes' own disks, or with --source their exports. The snapshot from before the last upgrade stays.",
    )
    .requiredOption('--keep-last <count>', 'how many of the newest complete snapshots to keep')
    .option('--source <url>', 'prune the exports in this location instead')
    .option('--older-than <duration>', 'with --source: the age from which exports are deleted')
    .addOption(plan())
    .addOption(during())
    .clusterOptions()
    .examples(
      'backup prune --keep-last 2 --dry-run',
      'backup prune --keep-last 2',
      'backup prune --source file:///mnt/backups --keep-last 7 --older-than 30d',
    )
    .action(async (options) => (await import('./prune.ts')).pruneSnapshots(options));
  group
    .command('check')
    .description(
      'Check that a recent backup of this cluster can be restored, by reading its files and archived logs. Exit code 1 if there is none.',
    )
    .requiredOption('--source <url>', 'location of all exports')
    .option('--max-age <duration>', 'the oldest that it may be', '26h')
    .clusterOptions()
    .examples('backup check --source file:///mnt/backups')
    .action(async (options) =>
      exit(await (await import('./check-age.ts')).checkBackupAge(options)),
    );
}
