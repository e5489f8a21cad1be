import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readSigner } from '../../../cluster/node/secret-files.ts';
import { PeerSigner } from '../../../cluster/security/peer-signature.ts';
import { scratchFolder } from '../../support/scratch.ts';

test('a cluster secret may be random bytes that are no text', async () => {
  const path = join(await scratchFolder(), 'cluster-secret');
  await writeFile(path, Buffer.alloc(48, 'e941ff', 'hex'), { mode: 0o600 });
  expect(await readSigner(path)).toBeInstanceOf(PeerSigner);
});

test('a node accepts the secret in `FILE.accepted` too, and signs with its own', async () => {
  const [old, fresh, other] = ['a', 'b', 'c'].map((letter) => letter.repeat(32)) as [
    string,
    string,
    string,
  ];
  const folder = await scratchFolder({ secret: old, 'secret.accepted': `${fresh}\n` });
  const signer = await readSigner(join(folder, 'secret'));
  const call = { kind: 'request', path: '/x', from: 'db-a', body: 'y' } as const;
  const accepts = (from: PeerSigner, to: PeerSigner) => [
    to.isSigned(call, from.sign(call)),
    to.open(from.seal(Buffer.from('ping'))) !== null,
  ];
  expect(accepts(new PeerSigner(fresh), signer)).toEqual([true, true]);
  expect(accepts(new PeerSigner(other), signer)).toEqual([false, false]);
  expect(accepts(signer, new PeerSigner(old))).toEqual([true, true]);
  expect(accepts(signer, new PeerSigner(fresh))).toEqual([false, false]);
});
