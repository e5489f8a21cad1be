// `node remove|replace|rebuild|repair-permissions`: whole procedures for one node.
import { during, type OpsCommand, plan } from '../../cli/options.ts';

export function addNodeProcedures(group: OpsCommand): void {
  const procedure = (name: string, description: string): OpsCommand =>
    group
      .command(name)
      .description(description)
      .argument('<node>', 'such as node-2')
      .addOption(plan())
      .addOption(during())
      .clusterOptions();
  const within = ['--within <duration>', 'maximum time for each wait', '5h'] as const;
  procedure(
    'remove',
    'Remove a node for good: move its copies away, disable its service, and take it out of the seed lists and your settings. Run the command again to continue.',
  )
    .option('--dead', 'the node is gone for good: create its copies anew, and forget it')
    .option(...within)
    .examples('node remove node-4 --dry-run', 'node remove node-4', 'node remove node-4 --dead')
    .action(async (node, options) =>
      (await import('./retire/action.ts')).removeNode(node, options),
    );
  procedure(
    'replace',
    'Put a new host in the place of a node that is gone for good. Run the command again to continue.',
  )
    .argument('<new>', 'an empty host with Engram installed')
    .option(...within)
    .examples('node replace node-2 node-4 --dry-run', 'node replace node-2 node-4')
    .action(async (node, successor, options) =>
      (await import('./retire/action.ts')).replaceNode(node, successor, options),
    );
  procedure(
    'rebuild',
    'Let a node with lost or damaged data fetch all its copies again. Its old data is kept. Refused unless all other nodes are alive.',
  )
    .option('--other-cluster', 'also if the old data belongs to another cluster')
    .option(
      '--unsaved',
      'also if the node runs in that cluster, and `partition freeze` has not saved its data',
    )
    .option(...within)
    .examples('node rebuild node-2 --dry-run', 'node rebuild node-2')
    .action(async (node, options) =>
      (await import('./repair/rebuild.ts')).rebuildNode(node, options),
    );
  procedure(
    'repair-permissions',
    "Give the node's own data files and secrets to the user engram. Other files are left alone, and nothing restarts.",
  )
    .option('--revert', 'put the earlier owners and modes back')
    .examples('node repair-permissions node-2 --dry-run', 'node repair-permissions node-2')
    .action(async (node, options) =>
      (await import('./repair/permissions.ts')).repairPermissions(node, options),
    );
  addRestartAll(group);
}

function addRestartAll(group: OpsCommand): void {
  group
    .command('restart-all')
    .description('Restart every node, one at a time, each only while the cluster is healthy.')
    .option(
      '--reboot-since <time>',
      'reboot the hosts instead, except those that have booted since this time',
    )
    .option('--within <duration>', 'maximum time for each wait', '15m')
    .addOption(plan())
    .addOption(during())
    .clusterOptions()
    .examples(
      'node restart-all --dry-run',
      'node restart-all --reboot-since "2026-01-05 08:00 UTC"',
    )
    .action(async (options) => (await import('./restart/all.ts')).restartAll(options));
}
