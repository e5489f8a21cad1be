// `node list|add|show|drain|undrain|decommission|shutdown|forget`: membership of nodes in the cluster.
import { during, type OpsCommand, plan, type SetExitCode } from '../../cli/options.ts';

const commands = () => import('./membership.ts');

/** Adds `node list` and `node address`. */
export function addNodeList(group: OpsCommand, exit: SetExitCode): void {
  group
    .command('list')
    .description(
      'Print the names of the nodes in the cluster, one per line, for use in a loop. Exit code 1 if there are none.',
    )
    .option('--alive', 'only nodes that are alive')
    .option('--down', 'only nodes that are stopped, dead, or cut off from the majority')
    .option('--except <node>', 'all nodes except this one')
    .clusterOptions()
    .examples('node list', 'node list --alive --except node-2', 'node list --json')
    .action(async (options) => exit(await (await import('./list.ts')).nodeList(options)));
  group
    .command('address')
    .description(
      "Print a node's IP address: the one that the cluster knows, or else the one that ssh connects to.",
    )
    .argument('<node>', 'such as node-2')
    .option('--ssh', 'do not ask the cluster, as for a host that is new or has moved')
    .clusterOptions()
    .examples('node address node-2', 'node address node-4 --ssh')
    .action(async (node, options) => (await import('./address.ts')).printAddress(node, options));
}

/** Adds the membership subcommands to `node`, next to those for its process. */
export function addNodeLife(group: OpsCommand, exit: SetExitCode): void {
  const verb = (name: string, description: string): OpsCommand =>
    group
      .command(name)
      .description(description)
      .argument('<node>', 'such as node-2')
      .clusterOptions();
  verb(
    'add',
    'Add a host as a node: check and configure it, start the node, wait for its share of the copies, and add it to the seed lists.',
  )
    .option('--within <duration>', 'maximum time for each wait', '10m')
    .option('--replaces <node>', 'allow this one node to be down, and start no rebalance')
    .addOption(plan())
    .addOption(during())
    .examples(
      'node add node-4',
      'node add node-4 --replaces node-2',
      'node add node-4 --within 30m --json',
    )
    .action(async (node, options) => (await import('./add/action.ts')).nodeAdd(node, options));
  verb('show', 'Show what a node holds, and the progress of its drain.')
    .examples('node show node-2', 'node show node-2 --json')
    .action(async (node, options) => exit(await (await commands()).nodeShow(node, options)));
  verb('drain', 'Move the primaries of a node to other nodes, and wait until it is safe to stop.')
    .option('--no-wait', 'start it and do not wait until it ends')
    .option('--within <duration>', 'give up waiting after this time', '60s')
    .option('--retry', 'if the others cannot do without the node yet, try again for this time too')
    .addOption(during())
    .examples('node drain node-2', 'node drain node-2 --within 2m --json')
    .action(async (node, options) => exit(await (await commands()).nodeDrain(node, options)));
  verb('undrain', 'End a drain: the node may get primaries and copies again.')
    .addOption(during())
    .examples('node undrain node-2', 'node undrain node-2 --json')
    .action(async (node, options) => exit(await (await commands()).nodeUndrain(node, options)));
  verb(
    'decommission',
    'Remove a node permanently: its copies move to other nodes, then it leaves the cluster.',
  )
    .option('--cancel', 'cancel the decommission; the node stays in the cluster')
    .option('--no-wait', 'start it and do not wait until it ends')
    .option('--within <duration>', 'give up waiting after this time', '10m')
    .addOption(during())
    .examples('node decommission node-5', 'node decommission node-5 --cancel')
    .action(async (node, options) =>
      exit(await (await commands()).nodeDecommission(node, options)),
    );
  verb('shutdown', 'Shut down a node through the cluster. Refused while the node holds copies.')
    .option('--force', 'shut it down even if it holds copies')
    .addOption(during())
    .examples('node shutdown node-5', 'node shutdown node-2 --force')
    .action(async (node, options) => exit(await (await commands()).nodeShutdown(node, options)));
  verb('forget', 'Remove a dead node from the list of nodes, if it will never come back.')
    .addOption(during())
    .examples('node forget node-3', 'node forget node-3 --json')
    .action(async (node, options) => exit(await (await commands()).nodeForget(node, options)));
}
