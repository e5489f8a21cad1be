// `certificate …`: the TLS certificate of a node.
import { during, OpsCommand } from '../../cli/options.ts';

const actions = () => import('./action.ts');

export function certificateCommands(): OpsCommand {
  const group = new OpsCommand('certificate')
    .description('Renew the certificate of a node with the cluster’s own authority.')
    .examples('certificate renew node-2 --dry-run');
  const verb = (name: string, description: string): OpsCommand =>
    group
      .command(name)
      .description(
        `${description} The node uses them after a restart. Exit code 1 if it is refused.`,
      )
      .argument('<node>', 'such as node-2')
      .option('--dry-run', 'check everything, and change nothing')
      .addOption(during())
      .clusterOptions()
      .examples(`certificate ${name} node-2`);
  verb('renew', 'Install a certificate for two years, and a key if there is no usable one.')
    .option('--secrets <folder>', 'has ca.pem and ca.key; default: ~/engram-secrets')
    .option('--new-key', 'replace the key too; first check that nothing else uses it')
    .option('--change-authority', 'also replace a certificate of another authority')
    .action(async (node, options) => (await actions()).renewCertificate(node, options));
  verb('revert', 'Put back the key and the certificate that the last renewal replaced.').action(
    async (node, options) => (await actions()).revertCertificate(node, options),
  );
  return group;
}
