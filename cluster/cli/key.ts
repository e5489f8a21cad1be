/** `engram key create|list|revoke`: works on the file, which running nodes follow. */

import { StartError, sentenceOf } from '../errors.ts';
import { readPrivateFile, replacePrivateFile } from '../io/private-file.ts';
import { visibleText } from '../model/visible-text.ts';
import {
  emptyKeyFile,
  formatKeyFile,
  isRevoked,
  type KeyFile,
  type KeyRow,
  parseKeyFile,
  revokeRow,
} from '../security/key-file.ts';
import { generateKey, type KeyRights } from '../security/new-key.ts';
import type { KeyOrder, KeyWork } from './key-arguments.ts';

export type KeyOutput = {
  /** For standard output. */
  readonly text: string;
  /** For the terminal: standard error. */
  readonly note?: string;
};

/** Does it; resolves with what to print. */
export async function runKeyCommand(work: KeyWork, wallMs: number): Promise<KeyOutput> {
  switch (work.kind) {
    case 'create':
      return await create(work, wallMs);
    case 'list': {
      const keys = (await readKeys(work.file)).keys.filter((row) => !isRevoked(row));
      const shown = keys.map(withoutHash);
      return { text: work.json ? toJson(shown) : table(keys, wallMs) };
    }
    case 'revoke': {
      const file = await readKeys(work.file);
      const keys = file.keys.map((row) => (row.id === work.id ? revokeRow(row, wallMs) : row));
      if (!file.keys.some((row) => row.id === work.id && !isRevoked(row))) {
        throw new StartError(`Unexpected key id \`${work.id}\`, expected one from the file.`, {
          hint: 'list them with `engram key list`',
        });
      }
      await write(work.file, { ...file, keys });
      const done = { revoked: work.id, effective_within_seconds: 1 };
      const sentence = `revoked ${work.id}; nodes refuse it within a second\n`;
      return { text: work.json ? toJson(done) : sentence };
    }
  }
}

async function create(
  { file: path, order, json }: Extract<KeyWork, { kind: 'create' }>,
  wallMs: number,
): Promise<KeyOutput> {
  const file = await readKeys(path, { mayBeMissing: true });
  const { key, row } = await generateKey(toRights(order, wallMs), wallMs);
  await write(path, { ...file, keys: [...file.keys, row] });
  return {
    text: json ? toJson({ key, ...withoutHash(row) }) : `${key}\n`,
    note: 'Save this key now. Only its hash is stored, so it cannot be shown again.\n',
  };
}

function toRights(order: KeyOrder, wallMs: number): KeyRights {
  const { validForMs, perSecond } = order;
  return {
    name: order.name,
    scopes: [...order.scopes],
    spaces: order.spaces === null ? null : [...order.spaces],
    expires_at: validForMs === null ? null : new Date(wallMs + validForMs).toISOString(),
    rate_limit:
      perSecond === null
        ? null
        : { requests_per_second: perSecond, burst: Math.max(1, Math.ceil(perSecond * 2)) },
  };
}

async function readKeys(
  path: string,
  { mayBeMissing = false }: { readonly mayBeMissing?: boolean } = {},
): Promise<KeyFile> {
  let text: string;
  try {
    text = await readPrivateFile(path);
  } catch (cause) {
    if (mayBeMissing && (cause as NodeJS.ErrnoException).code === 'ENOENT') return emptyKeyFile;
    throw new StartError(`Cannot read the API keys \`${path}\`: ${sentenceOf(cause)}.`, { cause });
  }
  const parsed = parseKeyFile(text);
  if (parsed.kind === 'valid') return parsed.file;
  throw new StartError(`Unexpected content of \`${path}\`: ${parsed.message}.`);
}

async function write(path: string, file: KeyFile): Promise<void> {
  await replacePrivateFile(path, formatKeyFile(file)).catch((cause: unknown) => {
    throw new StartError(`Cannot write the API keys \`${path}\`: ${sentenceOf(cause)}.`, { cause });
  });
}

function withoutHash({ hash: _, ...shown }: KeyRow): Omit<KeyRow, 'hash'> {
  return shown;
}

function table(keys: readonly KeyRow[], wallMs: number): string {
  const rows = keys.map(({ id, name, scopes, spaces, expires_at: expires }) => [
    id,
    visibleText(name),
    scopes.join(','),
    spaces === null ? 'all' : spaces.join(','),
    expires === null ? 'never' : `${expires}${Date.parse(expires) <= wallMs ? ' (expired)' : ''}`,
  ]);
  const lines = [['id', 'name', 'scopes', 'spaces', 'expires'], ...rows];
  const widths = lines[0]?.map((_, column) =>
    Math.max(...lines.map((line) => line[column]?.length ?? 0)),
  );
  const toLine = (line: readonly string[]): string =>
    line
      .map((cell, column) => cell.padEnd(widths?.[column] ?? 0))
      .join('  ')
      .trimEnd();
  return `${lines.map(toLine).join('\n')}\n`;
}

function toJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
