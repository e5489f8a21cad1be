// `upgrade …` and `version …`: rolling upgrades.
import { Option } from 'commander';
import { during, json, OpsCommand, plan, type SetExitCode } from '../../cli/options.ts';

const destination = [
  '--destination <url>',
  'first export a snapshot to this location of your backups, as the way back after finalizing',
] as const;

export function upgradeCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('upgrade')
    .description('Run a rolling upgrade, follow its progress and finalize it.')
    .examples(
      'upgrade run --to 0.2.0',
      'upgrade status',
      'upgrade wait --state ready --timeout 60s',
      'upgrade finalize',
    );
  addRun(group);
  group
    .command('status')
    .description(
      'Show which version each node runs, and what prevents the upgrade from being finalized.',
    )
    .clusterOptions()
    .examples('upgrade status', 'upgrade status --json')
    .action(async (options) => exit(await (await import('./status.ts')).upgradeStatus(options)));
  group
    .command('wait')
    .description('Wait until the upgrade reaches a state. Exit code 1 if it does not in time.')
    .addOption(
      new Option(
        '--state <state>',
        'ready: all nodes run the newest version; finalized: that version is final for the cluster',
      )
        .choices(['ready', 'finalized'])
        .default('ready'),
    )
    .option('--timeout <duration>', 'give up after this time', '60s')
    .clusterOptions()
    .examples('upgrade wait', 'upgrade wait --state finalized --timeout 10s')
    .action(async (options) => exit(await (await import('./status.ts')).upgradeWait(options)));
  group
    .command('finalize')
    .description(
      'Finalize the upgrade to the version that all nodes run. This cannot be undone. Repeating it changes nothing.',
    )
    .option(...destination)
    .option('--within <duration>', 'maximum time for the snapshot', '5m')
    .addOption(plan())
    .addOption(during())
    .clusterOptions()
    .examples('upgrade finalize --dry-run', 'upgrade finalize --destination s3://backups/engram')
    .action(async (options) => (await import('./run.ts')).upgradeFinalize(options));
  return group;
}

function addRun(group: OpsCommand): void {
  group
    .command('run')
    .description(
      'Upgrade all nodes, one after the other, under a maintenance mark and after a snapshot. Stops at the first error; run the command again to continue.',
    )
    .requiredOption(
      '--to <version>',
      'the new release; it must be in releases/VERSION on each host, or the image of the StatefulSet. `newest` finishes an upgrade that has begun',
    )
    .option('--only <node>', 'upgrade this one node, and leave the others for a later run')
    .option(...destination)
    .option('--within <duration>', 'maximum time for each wait', '2m')
    .option(
      '--finalize',
      'finalize the upgrade when all nodes have the release; this cannot be undone',
    )
    .addOption(plan())
    .addOption(during())
    .clusterOptions()
    .examples(
      'upgrade run --to 0.2.0 --dry-run',
      'upgrade run --to 0.2.0 --only node-3',
      'upgrade run --to 0.2.0 --within 10m --finalize',
    )
    .action(async (options) => (await import('./run.ts')).upgradeRun(options));
  group
    .command('rollback')
    .description(
      'Put the old release back on every node, one after the other. Refused once the upgrade is finalized. Run the command again to continue.',
    )
    .option('--to <version>', 'refuse unless this is the release to which the cluster can go back')
    .option('--within <duration>', 'maximum time for each wait', '5m')
    .addOption(plan())
    .addOption(during())
    .clusterOptions()
    .examples('upgrade rollback --dry-run', 'upgrade rollback --to 0.1.0')
    .action(async (options) => (await import('./run.ts')).rollBackUpgrade(options));
}

export function versionCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('version')
    .description('Compare releases.')
    .examples('version check --from 0.1.0 --to 0.2.0');
  group
    .command('check')
    .description(
      'Print COMPATIBLE if nodes of both releases can be members of one cluster. Otherwise, exit code 1.',
    )
    .requiredOption('--from <version>', 'current release')
    .requiredOption('--to <version>', 'new release')
    .addOption(json())
    .examples(
      'version check --from 0.1.0 --to 0.2.0',
      'version check --from 0.1.0 --to 0.2.0 --json',
    )
    .action(async (options) => exit((await import('./version-check.ts')).versionCheck(options)));
  return group;
}
