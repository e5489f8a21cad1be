/** The command line of `engram config`. */
import { parseArgs } from 'node:util';
import { configPath } from '../node-config.ts';
import { type Refused, refuse, wrong } from '../refused.ts';

export type ConfigArguments = Refused | ConfigCheck;

export type ConfigCheck = {
  readonly kind: 'check';
  /** Path of the node's TOML file; null: everything has its default. */
  readonly config: string | null;
  /** False: the file is meant for another host, so ports, addresses and data do not count. */
  readonly host: boolean;
  readonly json: boolean;
};

const options = {
  config: { type: 'string' },
  'no-host': { type: 'boolean' },
  json: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

export function parseConfigArguments(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): ConfigArguments {
  let parsed: ReturnType<typeof parse>;
  try {
    parsed = parse(argv);
  } catch (thrown) {
    return refuse(thrown);
  }
  const { values, positionals } = parsed;
  if (values.help === true) return { kind: 'help' };
  const [verb, spare] = positionals;
  if (verb !== 'check') {
    return wrong(
      verb === undefined ? 'Expected `check`.' : `Unexpected \`${verb}\`, expected \`check\`.`,
    );
  }
  if (spare !== undefined) return wrong(`Unexpected argument \`${spare}\`, expected none.`);
  const config = configPath(values.config, env);
  return { kind: 'check', config, host: values['no-host'] !== true, json: values.json ?? false };
}

function parse(argv: readonly string[]) {
  return parseArgs({ args: [...argv], options, allowPositionals: true });
}
