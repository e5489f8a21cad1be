import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type LiveCluster, makeCluster } from './live-cluster.ts';

let cluster: LiveCluster;
beforeAll(async () => {
  cluster = await makeCluster(1);
  await cluster.start();
  await cluster.initialize();
});
afterAll(() => cluster.destroy());

test('a node with a damaged log says what is damaged, and what not to do about it', async () => {
  const node = cluster.node(0);
  const body = { id: 'm-1', content: 'about disks' };
  await node.ask('POST', '/api/v1/memories/remember?space=ops', body);
  await node.end('SIGTERM');
  const folder = join(node.dataFolder, 'wal');
  const [first = ''] = (await readdir(folder)).sort();
  const file = await open(join(folder, first), 'r+');
  await file.write('damage', 100);
  await file.close();

  await expect(node.start()).rejects.toThrow('ended before it was ready');
  expect(node.log).toContain(first);
  expect(node.log).toContain('never empty the data directory by hand');
  expect(node.log).not.toContain('this is a bug');
});
