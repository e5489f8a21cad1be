// A dead node comes back as a pod does: under its name, at another address, with an empty data directory.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { makeCluster } from './live-cluster.ts';

test('it is taken back and filled, and then has its vote', async () => {
  const cluster = await makeCluster(3);
  onTestFinished(() => cluster.destroy());
  await cluster.start();
  await cluster.initialize();
  const [asked, other, moved] = [cluster.node(0), cluster.node(1), cluster.node(2)];
  const store = async (id: string) =>
    (await asked.ask('POST', '/api/v1/memories/remember', { id, content: id })).status;
  await expect.poll(() => store('before')).toBeLessThan(300);
  const seen = async () =>
    (await asked.get('getMembers', '/api/v1/cluster/members')).members.at(-1);

  await moved.end('SIGKILL');
  await expect.poll(seen).toMatchObject({ state: 'dead' });
  await rm(moved.dataFolder, { recursive: true });
  const host = new URL(moved.url).hostname;
  const newHost = host.replace(/\d+$/, '99');
  const config = await readFile(moved.configPath, 'utf8');
  await writeFile(moved.configPath, config.replaceAll(`_bind = "${host}`, `_bind = "${newHost}`));
  await moved.start();

  await expect.poll(seen).toMatchObject({ state: 'alive', swim_address: `${newHost}:7946` });
  const health = async () => (await fetch(`http://${newHost}:7432/health`)).json();
  await expect.poll(health).toMatchObject({ status: 'healthy' });
  await other.end('SIGKILL');
  await expect.poll(() => store('after')).toBeLessThan(300);
  expect((await asked.ask('GET', '/api/v1/memories/before')).status).toBe(200);
});
