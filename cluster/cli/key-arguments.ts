/** The command line of `engram key`. */
import { Argument } from 'commander';
import { spaceIdRule } from '../model/ids.ts';
import { type Scope, scopes } from '../security/principal.ts';
import { collect, type Grammar, jsonOption, refuse, toPeriodMs } from './options.ts';

export type KeyWork = { readonly file: string; readonly json: boolean } & (
  | { readonly kind: 'create'; readonly order: KeyOrder }
  | { readonly kind: 'list' }
  | { readonly kind: 'revoke'; readonly id: string }
);

export type KeyOrder = {
  readonly name: string;
  readonly scopes: readonly Scope[];
  /** Null: all. */
  readonly spaces: readonly string[] | null;
  /** How long it is good for, milliseconds; null: for ever. */
  readonly validForMs: number | null;
  /** Requests a second; null: the node's own limit. */
  readonly perSecond: number | null;
};

type Options = {
  file?: string;
  name?: string;
  scope?: string[];
  space?: string[];
  validFor?: number;
  rate?: number;
  json: boolean;
};

const notes = `
Examples
  engram key create --file /etc/engram/api_keys.json --name ops --scope admin
  engram key create --file keys.json --name app --scope memory:read --scope memory:write --space notes
  engram key revoke --file keys.json zN3v0Qm4TnGm2kUo1cXw7aBd`;

export const addKey: Grammar<KeyWork> = (program, env, choose) =>
  program
    .command('key')
    .summary('Create, list and revoke API keys.')
    .description(
      'Create, list and revoke API keys. Nodes that use the key file apply changes within a second.',
    )
    .addArgument(new Argument('<verb>', 'what to do').choices(['create', 'list', 'revoke']))
    .argument('[id]', 'the key to revoke')
    .option(
      '--file <file>',
      'the key file of the cluster, the same on every node; or ENGRAM_API_KEY_PATH',
    )
    .option('--name <name>', 'a readable name, which appears in the audit log')
    .option('--scope <scope>', `${scopes.join(', ')}; can be repeated`, collect)
    .option(
      '--space <space>',
      'a space that the key gives access to; default: all; can be repeated',
      collect,
    )
    .option('--valid-for <time>', '30m, 12h, 90d; default: no expiry', toPeriodMs)
    .option('--rate <number>', "requests per second; default: the node's own limit", toRate)
    .addOption(jsonOption())
    .addHelpText('after', notes)
    .action((kind: KeyWork['kind'], id: string | undefined, options: Options) => {
      const { file = env['ENGRAM_API_KEY_PATH'], json } = options;
      if (file === undefined)
        refuse('Expected a key file: add `--file PATH`, or set ENGRAM_API_KEY_PATH.');
      if (kind === 'revoke') {
        if (id === undefined) refuse('Expected the id of a key: `engram key list` shows them.');
        return choose({ kind, file, id, json });
      }
      if (id !== undefined) refuse(`Unexpected argument \`${id}\`, expected none.`);
      choose(
        kind === 'list' ? { kind, file, json } : { kind, file, order: toOrder(options), json },
      );
    });

function toOrder({ name = '', scope: wanted = [], space, validFor, rate }: Options): KeyOrder {
  if (name.length < 1 || name.length > 64) refuse('Expected `--name`, 1 to 64 characters.');
  if (wanted.length === 0) refuse(`Expected \`--scope\`: ${scopes.join(', ')}.`);
  const strange = wanted.find((scope) => !scopes.some((known) => known === scope));
  if (strange !== undefined)
    refuse(`Unexpected scope \`${strange}\`, expected \`${scopes.join('`, `')}\`.`);
  for (const id of space ?? []) {
    if (!spaceIdRule.pattern.test(id.trim()))
      refuse(`Unexpected space \`${id}\`, ${spaceIdRule.error}.`);
  }
  return {
    name,
    scopes: scopes.filter((scope) => wanted.includes(scope)),
    spaces: space ?? null,
    validForMs: validFor ?? null,
    perSecond: rate ?? null,
  };
}

function toRate(text: string): number {
  if (Number(text) > 0 && Number(text) <= 1_000_000) return Number(text);
  return refuse(`Unexpected rate \`${text}\`, expected a number of requests per second above 0.`);
}
