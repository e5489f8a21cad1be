/** The two ends of a connection between nodes, in this process. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { onTestFinished } from 'vitest';
import { PeerClient } from '../../../cluster/rpc/client.ts';
import { type PeerHandler, ServerConnections } from '../../../cluster/rpc/server-connection.ts';

export type PeerServer = {
  /** As `http://127.0.0.1:<port>`. */
  readonly base: string;
  readonly port: number;
  readonly lines: ServerConnections;
  /** How many there have been. */
  readonly connections: () => number;
  /** Cuts all connections. */
  readonly stop: () => Promise<void>;
};

/** A server that answers nodes by `catalogClient`. */
export async function servePeers(
  catalogClient: Partial<PeerHandler>,
  port = 0,
): Promise<PeerServer> {
  const lines = new ServerConnections({
    admit: () => undefined,
    answer: async () => null,
    ...catalogClient,
  });
  const server = createServer();
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket));
  server.on('upgrade', (_, socket: Socket, first: Buffer) => lines.take(socket, first));
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  const stop = async (): Promise<void> => {
    if (!server.listening) return;
    const closed = once(server, 'close');
    server.close();
    for (const socket of sockets) socket.destroy();
    await closed;
  };
  onTestFinished(stop);
  const { port: bound } = server.address() as AddressInfo;
  const base = `http://127.0.0.1:${bound}`;
  return { base, port: bound, lines, connections: () => sockets.length, stop };
}

/** A client that speaks as `node-1`. */
export function peerClient(localAddress = '127.0.0.1'): PeerClient {
  const client = new PeerClient({
    nodeId: 'node-1',
    clusterEpoch: () => undefined,
    cluster: () => null,
    localAddress,
    signer: null,
    ca: null,
    wrong: null,
  });
  onTestFinished(() => client.close());
  return client;
}
