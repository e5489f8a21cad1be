import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readSigner } from '../../../cluster/node/security.ts';
import { PeerSigner } from '../../../cluster/security/peer-signature.ts';
import { scratchFolder } from '../../support/scratch.ts';

test('a cluster secret may be random bytes that are no text', async () => {
  const path = join(await scratchFolder(), 'cluster-secret');
  await writeFile(path, Buffer.alloc(48, 'e941ff', 'hex'), { mode: 0o600 });
  expect(await readSigner(path)).toBeInstanceOf(PeerSigner);
});
