/** The server side of `connection.ts`: connections from other nodes, with one request at a time on each. */
import type { Socket } from 'node:net';
import { toApiError, toEnvelope } from '../contract/envelope.ts';
import type { ApiError } from '../errors.ts';
import { FrameReader, peerProtocol, writeFrame } from './frame.ts';
import { type PeerHead, readPeerHead } from './request-head.ts';

/** Handles the requests from other nodes. */
export type PeerHandler = {
  /** Throws the error to answer a refused request with. Called before its body is read: a refusal costs no memory. */
  readonly admit: (head: PeerHead, address: string | undefined) => void;
  /** The result is sent as JSON with status 200. */
  readonly answer: (head: PeerHead, body: Buffer) => Promise<unknown>;
};

/** A connection without data for this long is closed, milliseconds: longer than the other side reuses an idle one. */
const silenceMs = 30_000;

export class ServerConnections {
  readonly #handler: PeerHandler;
  readonly #connections = new Set<ServerConnection>();

  constructor(handler: PeerHandler) {
    this.#handler = handler;
  }

  /** Accepts the upgrade. `first`: the data received after the request for it. */
  take(socket: Socket, first: Buffer): void {
    const connection = new ServerConnection(socket, this.#handler);
    this.#connections.add(connection);
    socket.once('close', () => this.#connections.delete(connection));
    connection.start(first);
  }

  /** Closes all connections: those with a request in progress, after their reply. */
  end(): void {
    for (const connection of this.#connections) connection.end();
  }
}

class ServerConnection {
  readonly #socket: Socket;
  readonly #handler: PeerHandler;
  #reader = new FrameReader();
  /** Head of the request that is being read or handled, once it is admitted. */
  #head: PeerHead | null = null;
  #isWorking = false;
  #isEnding = false;

  constructor(socket: Socket, handler: PeerHandler) {
    this.#socket = socket;
    this.#handler = handler;
  }

  start(first: Buffer): void {
    const socket = this.#socket;
    socket.on('error', () => socket.destroy());
    socket.on('data', (part: Buffer) => this.#hear(part));
    // The peer has ended its side: it sends no more requests, and the rest of an incomplete one never comes.
    socket.on('end', () => this.end());
    socket.setTimeout(silenceMs, () => {
      if (!this.#isWorking) socket.destroy();
    });
    socket.write(
      `HTTP/1.1 101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: ${peerProtocol}\r\n\r\n`,
    );
    if (first.length > 0) this.#hear(first);
  }

  /** Closes the connection, after the reply if a request is in progress. */
  end(): void {
    this.#isEnding = true;
    if (!this.#isWorking) this.#socket.destroy();
  }

  #hear(part: Buffer): void {
    // Nodes wait for a reply before they send the next request.
    if (this.#isWorking) return void this.#socket.destroy();
    let body: Buffer | null;
    try {
      body = this.#reader.add(part);
    } catch {
      return void this.#socket.destroy();
    }
    if (this.#reader.head === null) return;
    const address = this.#socket.remoteAddress;
    try {
      if (this.#head === null) {
        const head = readPeerHead(this.#reader.head);
        this.#handler.admit(head, address);
        this.#head = head;
      }
    } catch (thrown) {
      // Its body may still come, and is not read.
      this.#isEnding = true;
      this.#refuse(toApiError(thrown));
      return;
    }
    if (body === null) return;
    this.#isWorking = true;
    this.#handler.answer(this.#head, body).then(
      (answer) => this.#reply(200, answer),
      (thrown: unknown) => this.#refuse(toApiError(thrown)),
    );
  }

  #refuse(error: ApiError): void {
    this.#reply(error.status, toEnvelope(error));
  }

  #reply(status: number, answer: unknown): void {
    this.#isWorking = false;
    this.#head = null;
    this.#reader = new FrameReader();
    if (!this.#socket.writable) return;
    const frame = writeFrame({ status }, JSON.stringify(answer) ?? '');
    if (this.#isEnding) this.#socket.end(frame);
    else this.#socket.write(frame);
  }
}
