// `preflight`: checks the prerequisites of a procedure.
import { Option } from 'commander';
import { cluster, json, OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function preflightCommand(exit: SetExitCode): OpsCommand {
  return new OpsCommand('preflight')
    .description(
      'Check hosts before a procedure: tools, ssh, sudo, disk, clocks, ports, health. Changes nothing.',
    )
    .addOption(cluster())
    .addOption(
      new Option(
        '--nodes <hosts>',
        'hosts to log in to, separated by commas or spaces; default: the hosts of the cluster',
      ).env('CLUSTER_NODES'),
    )
    .option(
      '--no-cluster',
      'use this if there is no cluster yet: checks that the ports are free, and skips the health check',
    )
    .option('--min-free <size>', 'minimum free space on the disk of each data directory', '1GiB')
    .option('--max-skew <duration>', 'maximum difference between two clocks', '500ms')
    .addOption(json())
    .examples(
      'preflight',
      'preflight --nodes node-1,node-2,node-3 --no-cluster --min-free 100GiB',
      'preflight --json',
    )
    .action(async (options) => exit(await (await import('./action.ts')).preflight(options)));
}
