// `config …`: saved settings for the cluster's address and credentials.
import { Argument } from 'commander';
import { examples, json, OpsCommand, type SetExitCode } from '../../cli/options.ts';
import { settingNames, settings } from '../../cli/settings.ts';

const commands = () => import('./action.ts');

export function configCommands(exit: SetExitCode): OpsCommand {
  const name = () => new Argument('<name>', 'name of the setting').choices(settingNames);
  const group = new OpsCommand('config')
    .description('Save which cluster the commands work on, and its API key.')
    .addHelpText(
      'after',
      `
Settings:
${settingNames.map((setting) => `  ${setting.padEnd(21)}${settings[setting]}`).join('\n')}

Settings are saved in ~/.config/engram-ops.env, or for all users of a machine in /etc/engram/engram-ops.env. Environment
variables take precedence.
${examples(['config set CLUSTER_NODES node-1,node-2,node-3', 'config show'])}`,
    );
  group
    .command('show')
    .description('Show the effective settings, and where each of them is set.')
    .addOption(json())
    .examples('config show', 'config show --json')
    .action(async (options) => exit((await commands()).configShow(options)));
  group
    .command('set')
    .description('Save a setting for your user.')
    .addArgument(name())
    .argument(
      '<value>',
      'the value; - reads it from standard input, which keeps a key out of the shell history',
    )
    .examples(
      'config set CLUSTER_NODES node-1,node-2,node-3',
      'config set ENGRAM_API_KEY - < engram.key',
    )
    .action(async (setting, value) => exit((await commands()).configSet(setting, value)));
  group
    .command('unset')
    .description('Remove a setting for your user.')
    .addArgument(name())
    .examples('config unset CLUSTER_NODES')
    .action(async (setting) => exit((await commands()).configSet(setting, undefined)));
  group
    .command('pin')
    .description(
      'Save the id of the cluster in CLUSTER_NODES, so that commands refuse any other. Exit code 1 if another id is set.',
    )
    .addOption(json())
    .examples('config pin', 'config pin --json')
    .action(async (options) => exit(await (await import('./pin.ts')).pinCluster(options)));
  return group;
}
