import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { refuseRequests } from '../../../cluster/http/answer.ts';
import { startHttpServer } from '../../../cluster/http/server.ts';

const request = 'GET / HTTP/1.1\r\nhost: node\r\n\r\n';
/** Longer than a test may take. */
const graceMs = 600_000;

/** A client that never closes its connection, and has one request in flight. */
async function startRequest(sent = request) {
  const responses: ServerResponse[] = [];
  const server = await startHttpServer({
    ...{ host: '127.0.0.1', port: 0, tls: null },
    handle: (_request, response) => void responses.push(response),
    peers: { admit: () => undefined, answer: async () => null },
  });
  const socket = connect(server.port, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  socket.write(sent);
  const nextResponse = async () => {
    await expect.poll(() => responses.length).toBe(1);
    return responses.pop() as ServerResponse;
  };
  return { server, socket, nextResponse, response: await nextResponse() };
}

test('a stopping server answers the request in flight, and tells the client to leave', async () => {
  const { server, socket, response } = await startRequest();
  const closed = server.close(graceMs);
  response.end('done');
  expect(await text(socket)).toMatch(/connection: close.*done$/is);
  await closed;
});

test('a stopping server also closes a connection whose request was still arriving', async () => {
  const { server, socket, response, nextResponse } = await startRequest(
    request + request.slice(0, 20),
  );
  await once(response.end('first'), 'close');
  const closed = server.close(graceMs);
  socket.write(request.slice(20));
  (await nextResponse()).end('done');
  expect(await text(socket)).toMatch(/first.*connection: close.*done$/is);
  await closed;
});

test('a starting node refuses a write, and keeps the connection for the next one', async () => {
  const server = await startHttpServer({
    host: '127.0.0.1',
    port: 0,
    tls: null,
    ...refuseRequests('node-1'),
  });
  onTestFinished(() => server.close(0));
  const socket = connect(server.port, '127.0.0.1');
  const post = (connection: string) =>
    `POST / HTTP/1.1\r\nhost: node\r\nconnection: ${connection}\r\ncontent-length: 2\r\n\r\n{}`;
  socket.write(post('keep-alive') + post('close'));
  expect((await text(socket)).match(/The node is starting/g)).toHaveLength(2);
});
