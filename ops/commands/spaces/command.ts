// `spaces …`: memory spaces.
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function spacesCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('spaces')
    .description('Manage memory spaces.')
    .examples('spaces create notes');
  group
    .command('create')
    .description('Create spaces. Existing spaces are not changed.')
    .argument('<name...>', '3 to 64 characters of a-z, 0-9, _ and -')
    .clusterOptions()
    .examples('spaces create notes', 'spaces create space-0 space-1 --json')
    .action(async (names, options) =>
      exit(await (await import('./create.ts')).spacesCreate(names, options)),
    );
  group
    .command('check-promotion')
    .description(
      'Check that no space depends on a node: each has a live primary and all copies on other nodes.',
    )
    .requiredOption('--node <node>', 'the node that you want to remove, or have removed')
    .clusterOptions()
    .examples('spaces check-promotion --node node-4', 'spaces check-promotion --node node-4 --json')
    .action(async (options) =>
      exit(await (await import('./check-promotion.ts')).checkPromotion(options)),
    );
  group
    .command('promote')
    .description('Give a node a copy of a space in place of its slowest replica.')
    .argument('<space>', 'the space')
    .option('--to <node>', 'the node that gets the copy; default: one in service that has none')
    .option('--primary', 'also make this node the primary')
    .clusterOptions()
    .examples('spaces promote notes --to node-4', 'spaces promote notes --to node-2 --primary')
    .action(async (space, options) =>
      exit(await (await import('./promote.ts')).spacesPromote(space, options)),
    );
  return group;
}
