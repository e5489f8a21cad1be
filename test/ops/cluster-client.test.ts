import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { clusterClient } from '../../ops/client/cluster-client.ts';
import type { Connection } from '../../ops/client/connection.ts';

async function startNode(id: string) {
  const server = createServer((_, response) => {
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ cluster_id: id, members: [] }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { id, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, server };
}

test('a request goes to the next node if the first has stopped since it was chosen', async () => {
  const nodes = [await startNode('db-a'), await startNode('db-b')] as const;
  await once(nodes[0].server.close(), 'close');
  const client = clusterClient({ serving: async () => nodes } as unknown as Connection);
  expect(await client.get('/members')).toMatchObject({ cluster_id: 'db-b' });
});
