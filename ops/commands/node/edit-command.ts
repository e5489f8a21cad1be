// `node config …` and `node edit`: one key or one line of a file on a node's host.
import { Option } from 'commander';
import { during, type OpsCommand } from '../../cli/options.ts';

const actions = () => import('./edit.ts');
const dryRun = () => new Option('--dry-run', 'show the change, and do not make it');
const again = () =>
  new Option('--again', 'make the edit although something has put the old text back');
const revert = () =>
  new Option('--revert', 'take back this very edit, and no other edit of the key');

export function addNodeConfig(parent: OpsCommand): void {
  const group = parent
    .command('config')
    .description(
      "Read or change one key of a node's configuration over ssh. The rest of the file stays as it is.",
    )
    .examples('node config get node-2 log.level', 'node config set node-2 log.level debug');
  const verb = (name: string, description: string): OpsCommand =>
    group
      .command(name)
      .description(description)
      .argument('<node>', 'such as node-2')
      .argument('<key>', 'with its tables, such as log.level')
      .clusterOptions();
  const change = (name: string, description: string): OpsCommand =>
    verb(name, description).addOption(dryRun()).addOption(during());
  verb(
    'get',
    'Print the value in the file; a list has one element per line. Exit code 1 if the key is not set.',
  )
    .examples('node config get node-2 cluster.discovery.seed_nodes')
    .action(async (node, key, options) => (await actions()).getConfig(node, key, options));
  change(
    'set',
    'Set a key, if `engram config check` on the host accepts it. It takes effect at the next start.',
  )
    .argument('[value]', 'a TOML value; anything else is taken as a string. KEY=VALUE works too')
    .option('--add <element>', 'add this string to the list')
    .option('--remove <element>', 'remove this string from the list')
    .addOption(again())
    .addOption(revert())
    .examples(
      'node config set node-2 log.level debug --dry-run',
      'node config set node-2 cluster.discovery.seed_nodes --remove node-5:7946',
    )
    .action(async (node, given, separate, options) => {
      const [, key = given, value = separate] = /^([^=]+)=(.*)$/s.exec(given) ?? [];
      await (await actions()).setConfig(node, key, { ...options, value });
    });
  change('unset', 'Remove a key, so that its default applies from the next start.')
    .addOption(again())
    .addOption(revert())
    .examples('node config unset node-2 log.level')
    .action(async (node, key, options) => (await actions()).changeConfig(node, key, options));
  change(
    'revert',
    'Take back the latest `set` or `unset` of a key. Exit code 1 if the key has changed since.',
  )
    .examples('node config revert node-2 log.level')
    .action(async (node, key, options) => (await actions()).revertLatest(node, key, options));
}

export function addNodeEdit(group: OpsCommand): void {
  group
    .command('edit')
    .description(
      "Change one line of a text file on a node's host, and keep the old text in /var/backups/engram. Exit code 1 unless exactly one line matches.",
    )
    .argument('<node>', 'such as node-2')
    .argument('<file>', 'absolute path')
    .option('--line <text>', 'the whole line, exactly as it is')
    .option('--with <text>', 'replace the line with this text')
    .addOption(new Option('--comment-out', 'put `# ` before the line').conflicts('with'))
    .addOption(
      new Option(
        '--append <text>',
        'add this text at the end, unless the file has it; may create the file',
      ).conflicts(['line', 'with', 'commentOut']),
    )
    .option(
      '--revert',
      'take back the edit that the other options describe, or else the latest one',
    )
    .addOption(dryRun())
    .addOption(again())
    .addOption(during())
    .clusterOptions()
    .examples(
      "node edit node-2 /etc/hosts --line '10.0.9.9 node-1' --comment-out",
      'node edit node-2 /etc/hosts --revert',
    )
    .action(async (node, file, options) => (await actions()).editLine(node, file, options));
}
