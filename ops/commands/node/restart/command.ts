import { during, type OpsCommand } from '../../../cli/options.ts';

export function addNodeRestart(group: OpsCommand): void {
  group
    .command('restart')
    .description(
      'Restart a node: drain it, restart its service or replace its pod, wait until it has caught up, and undrain it. Without a majority, stopped nodes with newer writes are started first. Exit code 1 if that would cost a majority or committed writes, if the node could not start again or is under maintenance, or if it does not come back.',
    )
    .argument('<node>', 'such as node-2')
    .option('--reboot', 'reboot the whole host')
    .option('--dry-run', 'only say whether the node can be stopped now')
    .option(
      '--no-wait',
      'for a node that may not come back: do not drain it, wait only briefly for its first answer, and succeed without one',
    )
    .option(
      '--accept-loss',
      'start the node although writes that a disk has recorded as committed are then lost for good',
    )
    .option(
      '--within <duration>',
      'give up waiting after this time; default: 2m, or 15m for a reboot or a pod',
    )
    .addOption(during())
    .clusterOptions()
    .examples('node restart node-2 --dry-run', "node restart node-2 --reboot --during 'new kernel'")
    .action(async (node, options) =>
      (await import('../../../procedures/restart/restart.ts')).restartNode(node, options),
    );
}
