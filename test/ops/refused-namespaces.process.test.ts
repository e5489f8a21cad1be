// `cluster up` on a system that refuses namespaces.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';
import { createOps } from './support/ops.ts';

test('`cluster up` takes loopback addresses only if it is asked to', async () => {
  const folder = await scratchFolder();
  const refusal = '#!/bin/sh\necho "unshare: Operation not permitted" >&2\nexit 1\n';
  await writeFile(join(folder, 'unshare'), refusal, { mode: 0o755 });
  const ops = await createOps({ PATH: `${folder}:${process.env['PATH']}` });
  onTestFinished(() => ops.dispose());

  const unasked = await ops.shell('env -u ENGRAM_TEST_HOSTS ops/bin/engram-ops cluster up');
  expect(unasked).toMatchObject({ code: 3, out: '' });
  expect(unasked.err).toMatch(
    /does not allow namespaces.*change your own files.*--hosts loopback/s,
  );
  await ops.expectNothingLeft();

  const up = ['cluster', 'up', '--nodes', '1', '--hosts', 'namespaces-or-loopback', '--json'];
  expect(await ops.json(up)).toMatchObject({ isolation: 'loopback' });
});
