// `deploy`: a new cluster on empty hosts.
import { json, OpsCommand, plan } from '../../cli/options.ts';

export function deployCommand(): OpsCommand {
  return new OpsCommand('deploy')
    .description(
      'Deploy a new cluster on hosts that have Engram installed and no data: configure and start the nodes, initialize the cluster, and save its id. Run the command again to continue.',
    )
    .argument('<hosts...>', 'at least three; the name of each becomes the id of its node')
    .option('--within <duration>', 'maximum time for each wait', '2m')
    .addOption(plan())
    .addOption(json())
    .examples('deploy db-a db-b db-c --dry-run', 'deploy db-a db-b db-c')
    .action(async (hosts, options) => (await import('./action.ts')).deploy(hosts, options));
}
