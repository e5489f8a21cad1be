// `secret …`: the secret with which the nodes recognize each other.
import { during, OpsCommand, plan, type SetExitCode } from '../../cli/options.ts';

export function secretCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('secret')
    .description('Replace, compare and repair the secret that the nodes share.')
    .examples('secret status', 'secret rotate --dry-run');
  group
    .command('rotate')
    .description(
      'Replace the secret in three rounds of restarts, without an outage. Run the command again to continue.',
    )
    .option('--secrets <folder>', 'gets the new secret; default: ~/engram-secrets')
    .addOption(plan())
    .addOption(during())
    .clusterOptions()
    .examples('secret rotate --dry-run', 'secret rotate')
    .action(async (options) => (await import('./rotate.ts')).rotateSecret(options));
  group
    .command('status')
    .description(
      'Compare the secrets of all nodes by their checksums. Exit code 1 unless all run with the same one, and accept no other.',
    )
    .clusterOptions()
    .examples('secret status', 'secret status --json')
    .action(async (options) => exit(await (await import('./status.ts')).showSecrets(options)));
  group
    .command('copy')
    .description(
      'Give a member the secret of the nodes that accept writes. It takes effect at the next start.',
    )
    .argument('<node>', 'such as node-2')
    .option('--revert', 'put the earlier secret back')
    .addOption(plan())
    .addOption(during())
    .clusterOptions()
    .examples('secret copy node-2 --dry-run', 'secret copy node-2')
    .action(async (node, options) => (await import('./copy.ts')).copySecret(node, options));
  return group;
}
