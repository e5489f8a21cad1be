// `diagnostics` and `consistency …`: state of a cluster, and whether its data is still complete.
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';

const growing = [
  '--growing',
  'use this if clients have written since: contents may differ, but no space may be missing or smaller',
] as const;

const commands = () => import('./action.ts');

export function diagnosticsCommand(exit: SetExitCode): OpsCommand {
  return new OpsCommand('diagnostics')
    .description(
      'Check health, disks, memory, consolidation and errors, and compare with a baseline. Changes nothing.',
    )
    .option(
      '--record <file>',
      'save the number of memories and the Merkle root of each space to this file',
    )
    .option('--baseline <file>', 'compare with this earlier record')
    .option(...growing)
    .clusterOptions()
    .examples(
      'diagnostics',
      'diagnostics --record before.json',
      'diagnostics --baseline before.json --growing',
    )
    .action(async (options) => exit(await (await commands()).diagnostics(options)));
}

export function consistencyCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('consistency')
    .description('Check that all copies are equal and complete.')
    .examples('consistency check', 'consistency check --baseline before.json');
  group
    .command('check')
    .description(
      'Compare all copies of every space, and with --baseline also with their earlier contents.',
    )
    .option(
      '--record <file>',
      'if all copies exist and are equal, save a record of their contents to this file',
    )
    .option('--baseline <file>', 'compare with this earlier record')
    .option(...growing)
    .clusterOptions()
    .examples(
      'consistency check --record before.json',
      'consistency check --baseline before.json --json',
    )
    .action(async (options) => exit(await (await commands()).consistencyCheck(options)));
  return group;
}
