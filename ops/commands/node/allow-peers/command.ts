// `node allow-peers`: the narrowest exception in the firewall of one host.
import { during, type OpsCommand } from '../../../cli/options.ts';

export function addAllowPeers(group: OpsCommand): void {
  group
    .command('allow-peers')
    .description(
      "Let the other nodes and this host through a node's firewall: one exception for each blocked address and port, added and saved with nft, iptables or ufw. Exit code 1 if another tool owns the rules.",
    )
    .argument('<node>', 'such as node-2')
    .option('--dry-run', 'show the rule and the exceptions, and change nothing')
    .option('--revert', 'remove the exceptions that were added last')
    .option('--again', 'add them although something has removed them before')
    .addOption(during())
    .clusterOptions()
    .examples('node allow-peers node-2 --dry-run', 'node allow-peers node-2 --revert')
    .action(async (node, options) => (await import('./action.ts')).allowPeers(node, options));
}
