// The subcommands of `fault`, built from the table of kinds.
import { cluster, examples, json, OpsCommand } from '../../cli/options.ts';
import { kindsOfFault } from './kinds/all.ts';
import type { KindOfFault } from './kinds/kind.ts';

export function faultCommands(): OpsCommand {
  const group = new OpsCommand('fault')
    .description('Inject faults into a test cluster, list them, and clear them.')
    .examples(
      'fault inject partition --sides node-1,node-2/node-3',
      'fault inject slow-disk --node node-2 --by 200ms --for 30s',
      'fault list',
      'fault clear --all',
    );
  return group.addCommand(injectCommands()).addCommand(clearCommand()).addCommand(listCommand());
}

function injectCommands(): OpsCommand {
  const group = new OpsCommand('inject')
    .description('Inject a fault. A fault that already exists stays unchanged.')
    .examples(
      'fault inject drop --from node-2 --to node-1',
      'fault inject pause --node node-3 --for 10s',
    );
  for (const kind of kindsOfFault) group.addCommand(injectCommand(kind));
  return group;
}

function injectCommand({
  kind,
  summary,
  cleared,
  options,
  examples: own,
}: KindOfFault): OpsCommand {
  const command = new OpsCommand(kind).description(
    `${summary.charAt(0).toUpperCase()}${summary.slice(1)}. After \`fault clear\`, ${cleared}.`,
  );
  for (const { flags, description, value } of options) {
    if (value !== undefined) command.option(flags, description, value);
    else if (flags.includes('<')) command.requiredOption(flags, description);
    else command.option(flags, description);
  }
  return command
    .option('--for <duration>', 'clear the fault automatically after this time')
    .addOption(cluster())
    .addOption(json())
    .addHelpText('after', examples(own.map((values) => `fault inject ${kind} ${values}`.trim())))
    .action(async (given) => (await import('./action.ts')).faultInject(kind, given));
}

function clearCommand(): OpsCommand {
  return new OpsCommand('clear')
    .description('Clear faults. If no fault matches, nothing happens.')
    .argument('[kind]', 'all faults of this kind')
    .option('--node <node>', 'only faults that affect this node')
    .option('--from <node>', 'only faults on the link from this node')
    .option('--to <node>', 'only faults on the link to this node')
    .option('--all', 'all faults')
    .addOption(cluster())
    .addOption(json())
    .examples(
      'fault clear --all',
      'fault clear partition',
      'fault clear drop --from node-2 --to node-1',
      'fault clear --node node-3 --json',
    )
    .action(async (kind, options) => (await import('./action.ts')).faultClear(kind, options));
}

function listCommand(): OpsCommand {
  return new OpsCommand('list')
    .description('List the active faults: where they are, when they started and when they end.')
    .addOption(cluster())
    .addOption(json())
    .examples('fault list', 'fault list --json')
    .action(async (options) => (await import('./action.ts')).faultList(options));
}
