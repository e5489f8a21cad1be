import { randomBytes, randomInt } from 'node:crypto';
import type { KeyRow } from './key-file.ts';
import { hashSecret } from './key-hash.ts';
import { formatKeyText, newKeyText } from './key-text.ts';

export type KeyRights = Omit<KeyRow, 'id' | 'hash' | 'created_at'>;

/** `key` is for the client, and `row` for the key file. */
export async function generateKey(
  { name, scopes, spaces, expires_at, rate_limit }: KeyRights,
  wallMs: number,
): Promise<{ readonly key: string; readonly row: KeyRow }> {
  const text = newKeyText((bound) => randomInt(bound));
  const hash = await hashSecret(text.secret, randomBytes(16));
  const created_at = new Date(wallMs).toISOString();
  return {
    key: formatKeyText(text),
    row: { id: text.id, name, hash, scopes, spaces, created_at, expires_at, rate_limit },
  };
}
