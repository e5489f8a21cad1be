/**
 * The HTTP server of a node: sockets, limits, headers. Client requests are handled in `dispatch.ts`; other nodes
 * upgrade their connections, which `server-connection.ts` serves.
 */
import { once } from 'node:events';
import type { Server, ServerOptions, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { toEnvelope } from '../contract/envelope.ts';
import { ApiError, StartError, sentenceOf } from '../errors.ts';
import { createServer, https } from '../io/node-http.ts';
import { peerProtocol } from '../rpc/frame.ts';
import { type PeerHandler, ServerConnections } from '../rpc/server-connection.ts';
import { Arrivals } from './arrivals.ts';
import type { Dispatch } from './dispatch.ts';

export type HttpServer = {
  /** Port that it listens on. */
  readonly port: number;
  /** Stops accepting connections and waits for requests in flight; after `graceMs` closes those that are left. */
  close(graceMs: number): Promise<void>;
};

export type HttpServerOptions = {
  readonly host: string;
  readonly port: number;
  /** Certificate with its chain and its key, PEM; null for plain HTTP. */
  readonly tls: { readonly cert: string; readonly key: string } | null;
  /** Handles requests from clients. */
  readonly handle: Dispatch;
  /** Handles requests from other nodes. */
  readonly peers: PeerHandler;
};

/** Time limits for a client to send its headers, and the whole request, milliseconds. */
const headersMs = 5_000;
const requestMs = 10_000;
/**
 * Connections that may wait to be accepted. In Node's queue of 511 they wait under load until their clients have given
 * up and opened new ones, and the node does nothing but accept connections that are dead.
 */
const backlog = 64;

export async function startHttpServer(options: HttpServerOptions): Promise<HttpServer> {
  const server = makeServer(options.tls, {
    headersTimeout: headersMs,
    requestTimeout: requestMs,
    // Longer than most clients keep an idle connection, so that they seldom send into one that is being closed.
    keepAliveTimeout: 15_000,
    noDelay: true,
    connectionsCheckingInterval: 1_000,
    shouldUpgradeCallback: ({ headers }) => headers.upgrade === peerProtocol,
  });
  // The server's own list lacks connections in their TLS handshake, and those that were upgraded.
  const sockets = new Set<Socket>();
  const arrivals = new Arrivals();
  server.on('connection', (socket: Socket) => {
    arrivals.noteConnection();
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
  });
  // The latest of each connection.
  const responses = new Map<Socket, ServerResponse>();
  server.on('request', (request, response) => {
    const { socket } = request;
    if (!responses.has(socket)) socket.once('close', () => responses.delete(socket));
    responses.set(socket, response);
    if (!server.listening) endKeepAlive(response);
    options.handle(request, response, arrivals.turn);
  });
  const lines = new ServerConnections(options.peers);
  server.on('upgrade', (_request, socket: Socket, first: Buffer) => lines.take(socket, first));
  server.on('clientError', refuseMalformed);
  // A client that does not speak TLS, or does not trust the certificate: only that connection fails.
  server.on('tlsClientError', (_error: Error, socket: Socket) => socket.destroy());
  server.listen(options.port, options.host, backlog);
  try {
    await once(server, 'listening');
  } catch (cause) {
    throw new StartError(explainListenFailure(options, cause), {
      cause,
      hint: `find the process with \`ss -ltnp 'sport = :${options.port}'\`, or choose another \`--port\``,
    });
  }
  server.on('error', () => undefined);
  const bound = server.address();
  return {
    port: typeof bound === 'object' && bound !== null ? bound.port : options.port,
    close: (graceMs) => {
      for (const response of responses.values()) endKeepAlive(response);
      return close(server, { lines, sockets }, graceMs);
    },
  };
}

function makeServer(tls: HttpServerOptions['tls'], limits: ServerOptions): Server {
  if (tls === null) return createServer(limits);
  const { cert, key } = tls;
  try {
    return https().createServer({ ...limits, cert, key, minVersion: 'TLSv1.2' });
  } catch (cause) {
    throw new StartError(`Cannot use the certificate or its key: ${sentenceOf(cause)}.`, {
      cause,
      hint: 'check `server.tls.cert_file` and `server.tls.key_file`: both must be PEM files, and the key must belong to the certificate',
    });
  }
}

export function explainListenFailure(
  { host, port }: Pick<HttpServerOptions, 'host' | 'port'>,
  cause: unknown,
): string {
  const code = cause instanceof Error && 'code' in cause ? cause.code : undefined;
  if (code === 'EADDRINUSE') return `Cannot listen on \`${host}:${port}\`: the port is in use.`;
  if (code === 'EADDRNOTAVAIL') {
    return `Cannot listen on \`${host}:${port}\`: this host does not have the address.`;
  }
  return `Cannot listen on \`${host}:${port}\`: ${sentenceOf(cause)}.`;
}

/** The input is not HTTP, or came too slowly: there is no request to answer, only a socket to close. */
function refuseMalformed(error: Error & { readonly code?: string }, socket: Socket): void {
  if (!socket.writable || error.code === 'ECONNRESET') {
    socket.destroy();
    return;
  }
  const late = error.code === 'ERR_HTTP_REQUEST_TIMEOUT';
  const refusal = late
    ? new ApiError('QUERY_TIMEOUT', 'The request was not sent in time.')
    : new ApiError('BAD_REQUEST', `Unexpected bytes, expected HTTP/1.1: ${error.message}.`);
  const body = `${JSON.stringify(toEnvelope(refusal))}\n`;
  const head = [
    `HTTP/1.1 ${refusal.status} ${late ? 'Request Timeout' : 'Bad Request'}`,
    'content-type: application/json',
    `content-length: ${Buffer.byteLength(body)}`,
    'connection: close',
  ];
  socket.end(`${head.join('\r\n')}\r\n\r\n${body}`);
}

/** Otherwise the client would go on sending to a stopping node, and be refused until the grace period is over. */
function endKeepAlive(response: ServerResponse): void {
  if (!response.headersSent) response.setHeader('connection', 'close');
}

async function close(
  server: Server,
  { lines, sockets }: { readonly lines: ServerConnections; readonly sockets: ReadonlySet<Socket> },
  graceMs: number,
): Promise<void> {
  const closed = once(server, 'close');
  server.close();
  server.closeIdleConnections();
  lines.end();
  const cut = setTimeout(() => {
    for (const socket of sockets) socket.destroy();
  }, graceMs);
  await closed;
  clearTimeout(cut);
}
