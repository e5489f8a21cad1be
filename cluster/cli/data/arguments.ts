/** The command line of `engram data`. */
import { existsSync } from 'node:fs';
import { configPath } from '../config-path.ts';
import { type Grammar, jsonOption, refuse } from '../options.ts';

export type DataWork = {
  readonly kind: 'data';
  readonly config: string | null;
  readonly requireEmpty: boolean;
  readonly inspect: boolean;
  readonly json: boolean;
};

/** Where the shipped unit has it: a host that is to get its first node has no configuration yet. */
export const installed = '/var/lib/engram/data';

type Options = { config?: string; requireEmpty?: true; inspect?: true; json: boolean };

const notes = `
Without a configuration, the command looks in ${installed}, the data directory of the shipped systemd unit.
Only root and the node's user can read the folder, so run the command with sudo. A folder that cannot be read counts as
a failure, not as empty.

With --inspect, the command reads the newest checkpoint and the whole log, which takes about as long as a start. It writes
nothing, and the node may be running. A commit is recorded only with the next entry, so entries after the committed one
may have been acknowledged too.

Exit codes
  0 success, 1 there is data despite --require-empty, the data is damaged or the folder cannot be read, 2 usage error

Examples
  sudo engram data
  sudo engram data --inspect
  ssh node-4 sudo engram data --require-empty`;

export const addData: Grammar<DataWork> = (program, env, choose) =>
  program
    .command('data')
    .description("Show which node's data is on this host.")
    .option(
      '--require-empty',
      'exit with 1 if there is any data; use it before you set up a new node on the host',
    )
    .option(
      '--inspect',
      'also show the history of the data, how far each copy goes, and whether a node could start from it',
    )
    .option(
      '--config <file>',
      "the node's configuration, which gives the data directory; default: ENGRAM_CONFIG, then /etc/engram/engram.toml",
    )
    .addOption(jsonOption())
    .addHelpText('after', notes)
    .action((options: Options) => {
      const { config = existing(configPath(undefined, env)), requireEmpty = false, json } = options;
      if (config === '') refuse('Unexpected empty `--config`, expected a file.');
      choose({ kind: 'data', config, requireEmpty, inspect: options.inspect === true, json });
    });

/** A host that is to get a node may know where its configuration will be. */
function existing(path: string | null): string | null {
  return path !== null && existsSync(path) ? path : null;
}
