// The log says why a peer cannot be reached, against real sockets.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { createJsonLogger } from '../../../../cluster/io/json-logger.ts';
import { logUnreachablePeers } from '../../../../cluster/node/membership/unreachable-log.ts';
import { PeerError } from '../../../../cluster/rpc/client.ts';
import { requireSigned } from '../../../../cluster/rpc/request-head.ts';
import { PeerSigner } from '../../../../cluster/security/peer-signature.ts';
import { peerClient, servePeers } from '../../http/serve-peers.ts';

const neverAnswer = { answer: () => new Promise(() => undefined) };

/** A client that knows the peer at `address` as `node-2`. */
function watchPeer(address: string) {
  const lines: Record<string, unknown>[] = [];
  const time = { nowMs: 0 };
  const client = logUnreachablePeers(peerClient(), {
    logger: createJsonLogger({
      nodeId: 'node-1',
      level: 'info',
      wallMs: () => 0,
      write: (line) => lines.push(JSON.parse(line)),
    }),
    clock: { monotonicMs: () => time.nowMs },
    members: () => [{ id: 'node-2', httpAddress: address }],
  });
  const call = (deadlineMs = 10_000, base = address) =>
    client.call({ base, lane: 'requests', path: '/internal/v1/x', deadlineMs });
  return { lines, time, client, call };
}

async function findClosedAddress(): Promise<string> {
  const { base, stop } = await servePeers({});
  await stop();
  return base;
}

test('a refused connection is logged with the peer, once a minute', async () => {
  const address = await findClosedAddress();
  const { lines, time, call } = watchPeer(address);
  for (time.nowMs of [0, 1, 59_999]) await expect(call()).rejects.toThrow(PeerError);
  expect(lines).toMatchObject([
    { level: 'warn', message: 'peer-unreachable', member: 'node-2', address, code: 'ECONNREFUSED' },
  ]);
  time.nowMs = 60_000;
  await expect(call()).rejects.toThrow(PeerError);
  expect(lines).toHaveLength(2);
});

test('another reason or another peer is logged at once, and another deadline is not', async () => {
  const { base, stop } = await servePeers(neverAnswer);
  const other = await findClosedAddress();
  const { lines, call } = watchPeer(base);
  for (const deadlineMs of [20, 30]) await expect(call(deadlineMs)).rejects.toThrow(PeerError);
  await stop();
  for (const peer of [base, other]) await expect(call(10_000, peer)).rejects.toThrow(PeerError);
  expect(lines).toMatchObject([
    { address: base, code: 'TIMEOUT', reason: 'the deadline of 20 ms passed' },
    { address: base, code: 'ECONNREFUSED' },
    { address: other, code: 'ECONNREFUSED', member: null },
  ]);
});

test('a certificate that no known authority has signed is logged with the reason of TLS', async () => {
  const words = 'req -x509 -newkey ed25519 -nodes -subj /CN=node-2 -keyout -'.split(' ');
  const { stdout: pem } = await promisify(execFile)('openssl', words);
  const server = createServer({ key: pem, cert: pem }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { lines, call } = watchPeer(`https://127.0.0.1:${(server.address() as AddressInfo).port}`);
  await expect(call()).rejects.toThrow(PeerError);
  expect(lines).toMatchObject([
    { code: 'DEPTH_ZERO_SELF_SIGNED_CERT', reason: expect.stringMatching(/^self.signed cert/) },
  ]);
});

test('a peer that refuses the signature is logged, and its answer is passed on', async () => {
  const signer = new PeerSigner('another secret');
  const { base } = await servePeers({
    answer: async (head, body) => requireSigned(signer, head, body),
  });
  const { lines, call } = watchPeer(base);
  expect((await call()).status).toBe(401);
  expect(lines).toMatchObject([{ code: 'UNAUTHORIZED' }]);
});

test('an answer is not logged, nor a call that this node ends itself', async () => {
  const [answering, silent] = [await servePeers({}), await servePeers(neverAnswer)];
  const { lines, client, call } = watchPeer(answering.base);
  await call();
  const pending = call(10_000, silent.base);
  client.close();
  await expect(pending).rejects.toThrow(PeerError);
  expect(lines).toEqual([]);
});
