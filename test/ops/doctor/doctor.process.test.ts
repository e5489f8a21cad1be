// `doctor` as a command, on any host. `causes.process.test.ts` proves its codes on machines.
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { createOps } from '../support/ops.ts';

test('it names a stopped node, and says what it could not check on hosts without systemd', async () => {
  const ops = await createOps();
  onTestFinished(() => ops.dispose());
  await ops.json(['cluster', 'up', '--nodes', '3', '--profile', 'fast', '--json']);
  await expect
    .poll(() => ops.run(['doctor']))
    .toMatchObject({
      code: 0,
      out: expect.stringMatching(
        /^Not checked: the files and the network of [\s\S]*^No problem found on node-1, node-2, node-3\n$/m,
      ),
    });
  await ops.run(['node', 'stop', 'node-2']);
  await expect
    .poll(() => ops.run(['doctor', '--node', 'node-2:7432']))
    .toMatchObject({
      code: 1,
      out: expect.stringMatching(/^service-stopped {2}node-2 {2}critical\n/),
    });
  expect(await ops.run(['doctor', '--node', 'node-9'])).toMatchObject({
    code: 2,
    err: expect.stringContaining('expected one of `node-1`, `node-2`, `node-3`'),
  });
});

test('it says what another server answers, and never overwrites a bundle', async () => {
  const ops = await createOps();
  onTestFinished(() => ops.dispose());
  const server = createServer((_, response) => response.writeHead(502).end('Bad Gateway'));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const bundle = join(await scratchFolder(), 'bundle.json');
  const words = ['doctor', '--nodes', url, '--prometheus', url, '--json', '--bundle', bundle];
  const { code, out } = await ops.run(words);
  const said = 'answered 502 with the text "Bad Gateway"';
  expect(code).toBe(1);
  expect(JSON.parse(out).findings).toMatchObject([
    {
      code: 'foreign-answer',
      evidence: [`${url}: /health ${said}`, expect.stringContaining('conformance')],
    },
    { code: 'prometheus-unreachable', evidence: [`${url}: ${said}`] },
  ]);
  expect(JSON.parse(await readFile(bundle, 'utf8'))).toMatchObject({
    format: 1,
    report: JSON.parse(out),
  });
  const written = await readFile(bundle, 'utf8');
  expect((await ops.run(words)).code).toBe(2);
  expect(await readFile(bundle, 'utf8')).toBe(written);
});

test('a bundle has no secret that stands in the place of a path', async () => {
  const ops = await createOps();
  onTestFinished(() => ops.dispose());
  const secret = 'c0ffee42'.repeat(4);
  const server = createServer((_, response) => response.writeHead(500).end(`open ${secret}`));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const bundle = join(await scratchFolder(), 'bundle.json');
  await ops.run(['doctor', '--nodes', url, '--bundle', bundle]);
  const written = await readFile(bundle, 'utf8');
  expect(written).not.toContain(secret);
  expect(written).toContain('open [masked]');
});
