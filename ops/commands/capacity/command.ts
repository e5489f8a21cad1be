// `capacity …`: how many nodes a load needs.
import { Option } from 'commander';
import { cluster, json, OpsCommand, type SetExitCode } from '../../cli/options.ts';

const sample = '--nodes 3 --cpu 60 --memory 55 --disk 40';

export function capacityCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('capacity')
    .description('Plan how many nodes a cluster needs.')
    .examples(`capacity plan ${sample} --growth 2`);
  group
    .command('plan')
    .description(
      'Calculate how many nodes keep CPU, memory and disk at 70 % or below. Exit code 1 if --target-nodes are not enough.',
    )
    .option('--nodes <count>', 'nodes that carry the current load')
    .option('--cpu <percent>', 'CPU usage of the busiest node')
    .option('--memory <percent>', 'memory usage')
    .option(
      '--disk <percent>',
      'disk usage: space in use or time busy, whichever is higher; not the time spent waiting for the disk',
    )
    .option('--io-wait <percent>', 'CPU time spent waiting for disks; above 30 is a trigger')
    .option('--current-load', 'get all of these values from the cluster instead')
    .option(
      '--growth <factor>',
      'expected load as a multiple of the current load; 2 is twice as much',
      '1',
    )
    .option('--target-nodes <count>', 'check whether this many nodes are enough')
    .option('--replicas <count>', 'copies of every space, including the primary', '3')
    .addOption(
      new Option(
        '--ask <addresses>',
        'with --current-load: nodes to contact, as host, host:port or URL',
      ).env('CLUSTER_NODES'),
    )
    .addOption(cluster())
    .addOption(json())
    .examples(
      `capacity plan ${sample} --growth 2`,
      `capacity plan ${sample} --io-wait 12 --target-nodes 4`,
      'capacity plan --current-load --growth 1.5 --json',
    )
    .action(async (options) => exit(await (await import('./action.ts')).capacityPlan(options)));
  return group;
}
