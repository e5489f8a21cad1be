// A request that is never answered would count as in flight for ever, and its node could not be drained.
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { readBody } from '../../../cluster/http/body.ts';

/** A request that announces four bytes, and the socket of its client. */
async function received(body: string) {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, 'listening');
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
  client.on('error', () => undefined);
  client.write(`POST / HTTP/1.1\r\nhost: a\r\ncontent-length: 4\r\n\r\n${body}`);
  const [request] = (await once(server, 'request')) as [IncomingMessage];
  return { request, client };
}

const endedEarly = { code: 'BAD_REQUEST' };

test('a whole body is read', async () => {
  const { request } = await received('true');
  expect((await readBody(request, 4)).toString()).toBe('true');
});

test('reading fails if the client leaves in the middle of the body', async () => {
  const { request, client } = await received('tr');
  const reading = readBody(request, 4);
  client.destroy();
  await expect(reading).rejects.toMatchObject(endedEarly);
});

test.each(['true', 'tr'])(
  'reading fails if the client sent `%s` and left while its key was checked',
  { timeout: 10_000 },
  async (body) => {
    const { request, client } = await received(body);
    client.destroy();
    await new Promise((resolve) => request.once('close', resolve));
    await expect(readBody(request, 4)).rejects.toMatchObject(endedEarly);
  },
);
