// What the writer may conclude from a response. Servers here are real sockets on the loopback.
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { judgeAnswer, type WriteTarget, writeOnce } from '../../../ops/load/write-once.ts';
import { examples } from '../../../scripts/generate/http-api/examples/all.ts';

async function serve(id: string, answer: RequestListener): Promise<WriteTarget> {
  const server = createServer(answer);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { id, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

const refuse =
  (status: number, outcome?: 'not_applied' | 'unknown'): RequestListener =>
  (_request, response) => {
    response.statusCode = status;
    response.end(JSON.stringify({ error: { code: 'X', message: 'x', outcome } }));
  };
const accept: RequestListener = (_request, response) => {
  response.statusCode = 201;
  response.end(JSON.stringify(examples.find(({ endpoint }) => endpoint === 'remember')?.response));
};
const hang: RequestListener = () => {};
const reset: RequestListener = (request) => request.socket.destroy();

const write = (targets: readonly WriteTarget[], deadline = 400) =>
  writeOnce({ space: 'notes', memoryId: 'm-1', targets, timeoutMs: deadline });

test('an acknowledged write is ok', async () => {
  expect(await write([await serve('a', accept)])).toEqual({ outcome: 'ok', node: 'a' });
});

test('a write that one node refuses is tried on the next', async () => {
  const targets = [await serve('a', refuse(503, 'not_applied')), await serve('b', accept)];
  expect(await write(targets)).toEqual({ outcome: 'ok', node: 'b' });
});

test('every attempt has the same id', async () => {
  const ids: string[] = [];
  const note: RequestListener = (request, response) => {
    let body = '';
    request.on('data', (part) => {
      body += part;
    });
    request.on('end', () => {
      ids.push(JSON.parse(body).id);
      refuse(503, 'unknown')(request, response);
    });
  };
  await write([await serve('a', note), await serve('b', note)]);
  expect(ids.length).toBeGreaterThan(1);
  expect(new Set(ids)).toEqual(new Set(['m-1']));
});

test('a write that nobody took has failed', async () => {
  const closed = { id: 'a', url: 'http://127.0.0.1:1' };
  expect(await write([closed])).toMatchObject({ outcome: 'fail' });
  expect(await write([await serve('b', refuse(503, 'not_applied'))])).toMatchObject({
    outcome: 'fail',
  });
});

test.each([
  ['is not answered', hang],
  ['is cut off', reset],
  ['may have been applied, as the node says', refuse(503, 'unknown')],
  ['is refused without a word on what became of it', refuse(500)],
])('a write that %s is unknown', async (_name, answer) => {
  const closed = { id: 'b', url: 'http://127.0.0.1:1' };
  expect(await write([await serve('a', answer), closed])).toMatchObject({ outcome: 'unknown' });
});

test('a write that is not acceptable fails at once', async () => {
  const targets = [await serve('a', refuse(422)), await serve('b', accept)];
  expect(await write(targets)).toEqual({ outcome: 'fail', node: 'a' });
});

test.each([
  [201, undefined, 'acknowledged'],
  [503, 'not_applied', 'not-applied'],
  [503, 'unknown', 'maybe-applied'],
  [408, undefined, 'maybe-applied'],
  [400, undefined, 'refused'],
] as const)('status %i with outcome %s means %s', (status, outcome, attempt) => {
  expect(
    judgeAnswer({ status, text: JSON.stringify({ error: { code: 'X', message: 'x', outcome } }) }),
  ).toBe(attempt);
});

test('a slow node can still acknowledge a write after the next node was asked', async () => {
  const { promise: isAsked, resolve } = Promise.withResolvers<void>();
  const slow: RequestListener = (request, response) => {
    void isAsked.then(() => accept(request, response));
  };
  const targets = [await serve('a', slow), await serve('b', () => resolve())];
  expect(await write(targets, 30_000)).toEqual({ outcome: 'ok', node: 'a' });
});

test('a node that is still working on a write is not asked again', async () => {
  const asked: string[] = [];
  const busy: RequestListener = () => void asked.push('a');
  const late: RequestListener = (request, response) => {
    asked.push('b');
    (asked.length < 3 ? refuse(503, 'not_applied') : accept)(request, response);
  };
  const targets = [await serve('a', busy), await serve('b', late)];
  expect(await write(targets, 30_000)).toEqual({ outcome: 'ok', node: 'b' });
  expect(asked).toEqual(['a', 'b', 'b']);
});

test('attempts that are still open when the write is acknowledged are closed', async () => {
  const { promise: isClosed, resolve } = Promise.withResolvers<string>();
  const silent: RequestListener = ({ socket }) =>
    void socket.once('close', () => resolve('closed'));
  const targets = [await serve('a', silent), await serve('b', accept)];
  expect(await write(targets, 600_000)).toEqual({ outcome: 'ok', node: 'b' });
  expect(await isClosed).toBe('closed');
});

/** The first write is acknowledged, so that the later ones go over wires. */
async function serveAfterFirst(later: RequestListener): Promise<WriteTarget> {
  let answer = accept;
  const target = await serve('a', (request, response) => answer(request, response));
  expect((await write([target], 5_000)).outcome).toBe('ok');
  answer = later;
  return target;
}

const acceptWith =
  (name: string, value: string): RequestListener =>
  (request, response) =>
    accept(request, response.setHeader(name, value));

test.each<[string, string, RequestListener]>([
  ['is not answered', 'unknown', hang],
  ['is cut off', 'unknown', reset],
  ['gets a login page', 'unknown', (_request, response) => response.end('<html>')],
  ['is refused', 'fail', refuse(503, 'not_applied')],
])('a later write that %s ends as %s', async (_name, outcome, answer) => {
  expect(await write([await serveAfterFirst(answer)])).toMatchObject({ outcome });
});

test('a proxy that begins to answer in chunks is still understood', async () => {
  const target = await serveAfterFirst(acceptWith('transfer-encoding', 'chunked'));
  expect((await write([target], 5_000)).outcome).toBe('ok');
});

test('no write is sent into a connection that the server is closing', async () => {
  const targets = [
    await serveAfterFirst(acceptWith('connection', 'close')),
    await serve('b', accept),
  ];
  for (let round = 0; round < 3; round += 1)
    expect(await write(targets, 5_000)).toEqual({ outcome: 'ok', node: 'a' });
});

test('writes never wait for a connection, and reuse those that are free', async () => {
  const sockets = new Set();
  const held: (() => void)[] = [];
  const target = await serveAfterFirst((request, response) => {
    sockets.add(request.socket);
    if (held.push(() => accept(request, response)) === 300)
      for (const answer of held.splice(0)) answer();
  });
  for (let round = 0; round < 2; round += 1) {
    const results = await Promise.all(Array.from({ length: 300 }, () => write([target], 10_000)));
    expect(results.filter(({ outcome }) => outcome !== 'ok')).toEqual([]);
  }
  expect(sockets.size).toBe(300);
});
