// `key …`: the API keys of a whole cluster.
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';

const actions = () => import('./action.ts');
const creation = () => import('./create.ts');
const collect = (word: string, earlier: readonly string[] = []) => [...earlier, word];
const save = ['--save <file>', 'where to put the secret; a repeat uses the key in it'] as const;
const id = 'zN3v0Qm4TnGm2kUo1cXw7aBd';

function addChange(group: OpsCommand, name: string, description: string): OpsCommand {
  return group
    .command(name)
    .description(description)
    .option('--copy <file>', 'your copy of the key file; default: ~/engram-secrets/api_keys.json')
    .option('--dry-run', 'show what would change')
    .clusterOptions();
}

export function keyCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('key')
    .description('Change API keys on all nodes, over ssh. No change brings a revoked key back.')
    .examples('key list', `key revoke ${id}`);
  group
    .command('list')
    .description('Show every key, and which nodes have it.')
    .clusterOptions()
    .examples('key list')
    .action(async (options) => (await actions()).listKeys(options));
  addChange(group, 'create', 'Create a key.')
    .argument('<name>', 'appears in the audit log')
    .requiredOption('--scope <scope>', 'such as admin or memory:read; can be repeated', collect)
    .option('--space <space>', 'default: all; can be repeated', collect)
    .option('--valid-for <time>', '30m, 12h, 90d; default: no expiry')
    .requiredOption(...save)
    .examples('key create app --scope memory:read --space notes --save app.key')
    .action(async (name, options) => (await creation()).createKey(name, options));
  addChange(group, 'replace', 'Create a key like an old one, which works until you revoke it.')
    .argument('<name>', 'name or id of the old key')
    .option('--valid-for <time>', '30m, 12h, 90d, or `same` for the old expiry date', 'same')
    .requiredOption(...save)
    .examples('key replace app --save app.key')
    .action(async (name, options) => (await creation()).replaceKey(name, options));
  addChange(group, 'revoke', 'Revoke a key for good. Exit code 1 if a host was not reached.')
    .argument('<id>', 'as `key list` shows it')
    .examples(`key revoke ${id}`)
    .action(async (key, options) => exit(await (await actions()).revokeKey(key, options)));
  addChange(group, 'limit', 'Set the rate limit of a key.')
    .argument('<id>', 'as `key list` shows it')
    .argument(
      '<rate>',
      "requests per second: 50, 50/100 with a burst, or `none` for the node's own",
    )
    .examples(`key limit ${id} 50`)
    .action(async (key, rate, options) => (await actions()).limitKey(key, rate, options));
  addChange(group, 'sync', 'Pass on revocations and new keys. Exit code 1 if differences remain.')
    .option('--take <id>', 'an undecided key that all nodes should have')
    .option('--from <node>', 'the node whose version of that key is right')
    .examples('key sync --dry-run', `key sync --take ${id} --from node-2`)
    .action(async (options) => exit(await (await actions()).syncKeys(options)));
  return group;
}
