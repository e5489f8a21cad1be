// `key create|replace`. The secret is saved before any node gets the key, so an interrupted call can be repeated.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  formatKeyFile,
  generateKey,
  type KeyRights,
  type KeyRow,
  parseKeyText,
} from '../../../cluster/contract.ts';
import { Failure, Refusal } from '../../cli/failure.ts';
import {
  type ClusterKeys,
  changeKeys,
  type KeyOptions,
  openKeys,
  parseKeys,
  writePrivateFile,
} from './files.ts';
import { planReplacement } from './merge.ts';

type Options = KeyOptions & { readonly save: string; readonly validFor?: string };

function computeExpiry(validFor: string): string {
  const [, amount, unit = ''] = /^([1-9]\d{0,4})([mhd])$/.exec(validFor) ?? [];
  const unitMs = { m: 60_000, h: 3_600_000, d: 86_400_000 }[unit];
  if (unitMs !== undefined) return new Date(Date.now() + Number(amount) * unitMs).toISOString();
  throw new Failure('usage', `Unexpected --valid-for \`${validFor}\`, expected 30m, 12h or 90d`);
}

function readSavedId(path: string): string | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!(stats?.isFile() ?? existsSync(dirname(path))))
    throw new Failure(
      'usage',
      `Unexpected --save \`${path}\`, expected a file in a folder that exists`,
    );
  const text = stats ? readFileSync(path, 'utf8').trim() : '';
  const id = parseKeyText(text)?.id;
  if (text === '' || id !== undefined) return id;
  throw new Refusal(`refused: ${path} holds something other than an API key`, {
    hint: 'choose another file for --save',
  });
}

async function saveNewKey(rights: KeyRights, { save, dryRun }: Options): Promise<KeyRow> {
  const { key, row } = await generateKey(rights, Date.now());
  parseKeys(formatKeyFile({ version: 1, keys: [row] }), 'key');
  if (dryRun) return row;
  const former = readSavedId(save);
  if (former !== undefined) {
    writePrivateFile(`${save}.${former}`, readFileSync(save, 'utf8'));
    process.stderr.write(`note: the former key is kept in ${save}.${former}\n`);
  }
  writePrivateFile(save, `${key}\n`);
  return row;
}

async function giveKey(
  keys: ClusterKeys,
  row: KeyRow,
  options: Options,
  old?: KeyRow,
): Promise<void> {
  const known = keys.states.find((one) => one.row === row);
  if (known?.state === 'undecided')
    throw new Refusal(`refused: the nodes disagree about the key ${row.id} in ${options.save}`, {
      hint: 'it may have been revoked; see `engram-ops key sync --dry-run`',
    });
  const id = options.dryRun && !known ? null : row.id;
  const isDone = keys.states.some((one) => one.row === old && one.state === 'revoked');
  const lines = [
    ...(old ? [`old key: ${old.id}${isDone ? ` was revoked at ${old.expires_at}` : ''}`] : []),
    ...(id ? [`new key: ${id}`] : []),
    `${row.name} has ${row.scopes.join(' ')} on ${row.spaces?.join(' ') ?? 'all spaces'}, and expires ${row.expires_at ?? 'never'}`,
  ];
  await changeKeys(keys, () => [row], options, {
    lines,
    fields: { id, replaces: old?.id ?? null },
  });
}

export async function createKey(
  name: string,
  options: Options & { readonly scope: KeyRow['scopes']; readonly space?: string[] },
): Promise<void> {
  const { scope: scopes, space: spaces = null, validFor, save } = options;
  const expires_at = validFor === undefined ? null : computeExpiry(validFor);
  const rights = { name, scopes, spaces, expires_at, rate_limit: null };
  const saved = readSavedId(save);
  const keys = await openKeys(options);
  const describe = (key: KeyRights) =>
    JSON.stringify([key.name, key.scopes.toSorted(), key.spaces?.toSorted()]);
  const earlier = keys.states.find(
    ({ row, state }) =>
      row.id === saved &&
      state !== 'revoked' &&
      !hasExpired(row) &&
      describe(row) === describe(rights),
  );
  await giveKey(keys, earlier?.row ?? (await saveNewKey(rights, options)), options);
}

function hasExpired({ expires_at }: KeyRights): boolean {
  return expires_at !== null && Date.parse(expires_at) <= Date.now();
}

export async function replaceKey(name: string, options: Options): Promise<void> {
  const { validFor = 'same', save } = options;
  const expiry = validFor === 'same' ? {} : { expires_at: computeExpiry(validFor) };
  const saved = readSavedId(save);
  const keys = await openKeys(options);
  const { old, next } = planReplacement(keys.states, name, saved, Date.now());
  const rights = { ...old, ...expiry };
  if (!next && hasExpired(rights))
    throw new Refusal(`refused: the key ${old.id} expired at ${old.expires_at}`, {
      hint: 'if its client should have access again, say for how long with --valid-for',
    });
  await giveKey(keys, next ?? (await saveNewKey(rights, options)), options, old);
}
