// A cluster rebalances by itself after a node has come back, which is just when its writes are verified.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { examine } from '../../../ops/load/examine.ts';
import type { WriteOperation } from '../../../ops/load/history.ts';
import { examples } from '../../../scripts/generate/http-api/examples/all.ts';

const example = (name: string) =>
  examples.find(({ endpoint }) => endpoint === name)?.response as object;

/** The only copy moves from `old` to `new` right after it was first listed. `code`: how `new` refuses to read it. */
async function verifyWhileMoving(code?: string) {
  let listings = 0;
  const node = async (id: string) => {
    const server = createServer(({ url = '' }, response) => {
      const send = (status: number, body: object) =>
        response.writeHead(status).end(JSON.stringify(body));
      if (url.endsWith('/cluster/spaces')) {
        const primary_node = listings++ === 0 ? 'old' : 'new';
        const space = { ...example('createSpace'), id: 'notes', primary_node, replicas: [] };
        return send(200, { ...example('getSpaces'), spaces: [space] });
      }
      const refusal = url.endsWith('=local') && (id === 'old' ? 'RESOURCE_NOT_FOUND' : code);
      if (refusal) return send(404, { error: { code: refusal, message: 'x' } });
      return send(200, { ...example('getMemory'), id: 'w-1', content: 'load w-1' });
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => server.close().closeAllConnections());
    return { id, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
  };
  const acknowledged = [{ memory_id: 'w-1', space: 'notes' } as WriteOperation];
  return examine(
    { acknowledged, refused: [] },
    { nodes: [await node('old'), await node('new')], everyCopy: true },
  );
}

test('a copy that moves is read where it has gone', async () => {
  expect(await verifyWhileMoving()).toMatchObject({ present: 1, reads: 3, unread: 0 });
});

test('a write that the move has lost is found', { tags: 'full' }, async () => {
  expect(await verifyWhileMoving('MEMORY_NOT_FOUND')).toMatchObject({ lost: 1, unread: 0 });
});

test('a copy that stays listed and does not exist is not excused', { tags: 'full' }, async () => {
  expect(await verifyWhileMoving('RESOURCE_NOT_FOUND')).toMatchObject({ present: 0, unread: 1 });
});
