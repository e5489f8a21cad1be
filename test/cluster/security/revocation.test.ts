import { expect, test } from 'vitest';
import { formatKeyFile, generateKey, parseKeyFile, revokeRow } from '../../../cluster/contract.ts';
import { createSystemDisk } from '../../../cluster/io/system-disk.ts';
import { RevokedKeys } from '../../../cluster/node/revoked-keys.ts';
import type { KeyFile } from '../../../cluster/security/key-file.ts';
import { Keyring } from '../../../cluster/security/keyring.ts';
import { scratchFolder } from '../../support/scratch.ts';

const { key, row } = await generateKey(
  { name: 'app', scopes: ['admin'], spaces: null, expires_at: null, rate_limit: null },
  1_000,
);
const revoked: KeyFile = { version: 1, keys: [revokeRow(row, 2_000)] };

test('a node that knows nothing of revocations reads the file, and refuses the key even with a slow clock', async () => {
  expect(parseKeyFile(formatKeyFile(revoked)).kind).toBe('valid');
  const keyring = new Keyring();
  keyring.replace(revoked);
  expect(await keyring.verify(key, () => 0)).toMatchObject({ kind: 'invalid' });
});

test('a stale file does not bring a key back, even after a restart', async () => {
  const folder = await scratchFolder({});
  const before = new RevokedKeys(createSystemDisk(), folder);
  before.filter(revoked);
  await before.save();
  const after = new RevokedKeys(createSystemDisk(), folder);
  await after.load();
  expect(after.filter({ version: 1, keys: [row] })).toEqual({
    valid: { version: 1, keys: [] },
    revived: [row.id],
  });
});
