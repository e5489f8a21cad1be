/** The command line of a node. */
import type { LogLevel } from '../io/logger.ts';
import { type Grammar, refuse } from './options.ts';

export type StartWork = {
  readonly kind: 'start';
  readonly config: string | null;
  readonly port: number | null;
  readonly logLevel: LogLevel | null;
  readonly exitWithParent: boolean;
};

type Options = {
  config?: string;
  port?: number;
  logLevel?: LogLevel;
  exitWithParent?: true;
  version?: true;
};

const notes = `
Environment variables, which override the file
  ENGRAM_DATA_DIR, ENGRAM_HTTP_BIND, ENGRAM_SWIM_BIND, ENGRAM_CLUSTER_ADVERTISE_ADDR,
  ENGRAM_HOSTS (a hosts file that is searched before the system's resolver),
  ENGRAM_AUTH_MODE (none or api_key), ENGRAM_API_KEY_PATH, ENGRAM_CLUSTER_SECRET_FILE
  ENGRAM_TLS_CERT_FILE, ENGRAM_TLS_KEY_FILE, ENGRAM_TLS_CA_FILE,
  ENGRAM_TLS_SERVER_NAME (the name in the certificates of all nodes, if their addresses change)

Output
  One line on standard output when the node accepts requests:
  {"event":"ready","node_id":"node-1","http":"http://10.0.1.10:7432","swim":"10.0.1.10:7946","pid":123}
  The log on standard error, one JSON object per line.

Exit codes
  0 clean shutdown, 1 the node could not start or continue, 2 usage error, 70 a bug

Examples
  engram start                                   # alone, on 127.0.0.1:7432, data in ./engram-data
  engram start --config /etc/engram/engram.toml  # a node of a cluster
  ENGRAM_DATA_DIR=/tmp/n1 engram start --port 0  # alone, on a free port`;

/** `start` is an argument of the program itself, so that its options may also come before it. */
export const addStart: Grammar<StartWork | { readonly kind: 'version' }> = (
  program,
  _env,
  choose,
) =>
  program
    .description('Run one node of an Engram cluster.')
    .usage('start [options]\n       engram <command> [options]')
    .argument('[words...]')
    .option('--config <file>', 'TOML configuration; without one, the node runs alone with defaults')
    .option(
      '-p, --port <port>',
      'HTTP port, default 7432; 0 selects a free one. A port that is in use is an error',
      toPort,
    )
    .option('-l, --log-level <level>', 'debug, info, warn or error; default info', toLogLevel)
    .option('--exit-with-parent', 'stop when standard input closes')
    .option('-V, --version', 'print the version')
    .addHelpText('after', notes)
    .hook('preSubcommand', (_, command) => {
      if (Object.keys(program.opts()).length > 0)
        refuse(`Unexpected option before \`${command.name()}\`, expected it after the command.`);
    })
    .action(([command, spare]: string[], options: Options) => {
      if (options.version) return choose({ kind: 'version' });
      if (command === undefined)
        refuse('Expected a command, got none: `engram start` runs a node.');
      if (command !== 'start') refuse(`Unexpected command \`${command}\`, expected \`start\`.`);
      if (spare !== undefined) refuse(`Unexpected argument \`${spare}\`, expected none.`);
      const { config = null, port = null, logLevel = null, exitWithParent = false } = options;
      choose({ kind: 'start', config, port, logLevel, exitWithParent });
    });

function toLogLevel(text: string): LogLevel {
  if (text === 'debug' || text === 'info' || text === 'warn' || text === 'error') return text;
  return refuse(
    `Unexpected log level \`${text}\`, expected \`debug\`, \`info\`, \`warn\` or \`error\`.`,
  );
}

function toPort(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text);
  return refuse(`Unexpected port \`${text}\`, expected a number from 0 to 65535.`);
}
