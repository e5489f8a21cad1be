/** The command line of `engram config`. */
import { configPath } from '../config-path.ts';
import { type Grammar, refuse } from '../options.ts';

export type ConfigCheck = {
  readonly kind: 'check';
  /** Path of the node's TOML file; null: everything has its default. */
  readonly config: string | null;
  /** False: the file is meant for another host, so ports, addresses and data do not count. */
  readonly host: boolean;
  readonly json: boolean;
};

type Options = { config?: string; host: boolean; json?: true };

const notes = `
The command checks every key and value, and the environment variables that override the file. The files with keys,
secret and certificates must be readable, match each other and be valid. The ports must be free or held by the node
itself, and its address must resolve. The data directory must be writable and belong to this node, and its log must be
readable by this release; the command reads all of it, as a start does.

If the systemd unit engram uses the file, the command takes the unit's variables and write limits, and under sudo its
user. Otherwise run it as the user that the node runs as. Keys from upstream's files that have no effect here are listed
with the reason. The command writes nothing, holds the ports only for a moment and contacts no other node.

Exit codes
  0 a node can start with this configuration and be trusted by others, 1 it cannot, 2 usage error

Examples
  sudo engram config check
  sudo -u engram engram config check --config /etc/engram/engram.toml --json
  engram config check --config node-4.toml --no-host`;

export const addConfig: Grammar<ConfigCheck> = (program, env, choose) =>
  program
    .command('config')
    .description('Check that a node can start on this host, without starting it.')
    .usage('check [options]')
    .argument('[check]')
    .option(
      '--config <file>',
      "the node's configuration, or ENGRAM_CONFIG; without one, a node runs alone with defaults",
    )
    .option(
      '--no-host',
      'leave out the unit, the ports, the address and the data, as for a file that is meant for another host',
    )
    .option('--json', 'print the result as one JSON document; errors still go to standard error')
    .addHelpText('after', notes)
    .action((verb: string | undefined, { config, host, json }: Options) => {
      if (verb === undefined) refuse('Expected `check`.');
      if (verb !== 'check') refuse(`Unexpected \`${verb}\`, expected \`check\`.`);
      choose({ kind: 'check', config: configPath(config, env), host, json: json ?? false });
    });
