// `maintenance …`: tells colleagues and commands that somebody works on a node.
import { during, OpsCommand, type SetExitCode } from '../../cli/options.ts';

const actions = () => import('./action.ts');

export function maintenanceCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('maintenance')
    .description(
      'Mark nodes as under maintenance, so that others leave them alone. Works while the nodes are stopped.',
    )
    .examples("maintenance begin node-2 --why 'new disk' --for 2h", 'maintenance list');
  const verb = (name: string, description: string): OpsCommand =>
    group
      .command(name)
      .description(description)
      .argument('[node...]', 'such as node-2')
      .option('--all', 'all nodes of the cluster')
      .clusterOptions();
  verb(
    'begin',
    'Mark nodes. Repeating it with the same reason sets a new end. Exit code 1 if one has another mark.',
  )
    .requiredOption('--why <text>', 'the reason, which also identifies the mark')
    .option('--for <duration>', 'the mark expires after this time', '2h')
    .examples(
      "maintenance begin node-2 --why 'new disk' --for 2h",
      'maintenance begin --all --why restore',
    )
    .action(async (nodes, options) =>
      exit(await (await actions()).beginMaintenance(nodes, options)),
    );
  verb('end', 'Remove the marks with this reason, and no others.')
    .requiredOption('--why <text>', 'the reason that was given to `begin`')
    .examples("maintenance end node-2 --why 'new disk'")
    .action(async (nodes, options) => exit(await (await actions()).endMaintenance(nodes, options)));
  group
    .command('list')
    .description('Show the marks of all nodes, including expired ones.')
    .clusterOptions()
    .examples('maintenance list', 'maintenance list --json')
    .action(async (options) => exit(await (await actions()).listMaintenance(options)));
  verb(
    'check',
    'Exit code 1 if one of the nodes is under maintenance. A host that is down is reported, and does not count.',
  )
    .addOption(during())
    .examples('maintenance check node-2', 'maintenance check --all --during restore')
    .action(async (nodes, options) =>
      exit(await (await actions()).checkMaintenance(nodes, options)),
    );
  return group;
}
