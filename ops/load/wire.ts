// Minimal HTTP/1.1 client on a keep-alive connection: one request at a time, responses with a content length. Node's
// client needs five times the processor time per request, which would distort the measurement.
import { connect, isIP, type Socket } from 'node:net';
import { credentials, secureAgent, serverName } from '../client/credentials.ts';

export type WireAnswer = { readonly status: number; readonly body: string };

/** The reason why there is no response. `sent`: the server may have received the request. */
export type WireFailure = { readonly reason: string; readonly sent: boolean };

export type WireRequest = {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly body: string;
};

type Waiting = { readonly settle: (result: WireAnswer | WireFailure) => void };

/** `start` and `end`: the byte range of the body. `isLast`: the server closes the connection after it. */
type Head = {
  readonly status: number;
  readonly start: number;
  readonly end: number;
  readonly isLast: boolean;
};

export const unreadable = 'the answer is not HTTP/1.1 with a content length';

/** A node closes a connection after 15 idle seconds, and a request sent at that moment would be lost. */
const idleMaxMs = 10_000;

/** All connections read into this: by itself, Node allocates as much for every read. */
const readBuffer = Buffer.allocUnsafe(65_536);

export function isAnswer(result: WireAnswer | WireFailure): result is WireAnswer {
  return 'status' in result;
}

export class Wire {
  readonly #host: string;
  readonly #port: number;
  readonly #isSecure: boolean;
  /** The headers that every request has. */
  readonly #headers: string;
  #socket: Socket | undefined;
  #connected = false;
  #sentAt = 0;
  #waiting: Waiting | undefined;
  #received: Buffer[] = [];
  #bytes = 0;
  #expected: Head | undefined;

  constructor(url: string) {
    const { host, hostname, port, protocol } = new URL(url);
    this.#host = hostname.replace(/^\[|\]$/g, '');
    this.#isSecure = protocol === 'https:';
    this.#port = Number(port || (this.#isSecure ? 443 : 80));
    this.#headers = Object.entries({ Host: host, ...credentials() })
      .map(([name, value]) => `${name}: ${value}\r\n`)
      .join('');
  }

  get isFree(): boolean {
    return this.#waiting === undefined;
  }

  /** The text of a request. As bytes, it can be sent again and again, on every wire to this server. */
  encode({ method, path, body }: WireRequest): string {
    const content =
      method === 'GET'
        ? ''
        : `Content-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\n`;
    return `${method} ${path} HTTP/1.1\r\n${this.#headers}${content}\r\n${body}`;
  }

  /** Sends a request and calls `settle` once, with the response or the error. The connection must be free. */
  send(request: WireRequest | Buffer, settle: (result: WireAnswer | WireFailure) => void): void {
    if (this.#waiting !== undefined) throw new Error('A wire carries one request at a time.');
    const now = performance.now();
    if (now - this.#sentAt > idleMaxMs) this.#lose('the connection was idle');
    this.#sentAt = now;
    this.#waiting = { settle };
    this.#open().write(Buffer.isBuffer(request) ? request : this.encode(request));
  }

  /** Closes the connection. A pending request fails. */
  close(): void {
    this.#socket?.destroy();
    this.#lose('the load ended');
  }

  /** The current connection no longer keeps the process alive. */
  unref(): void {
    this.#socket?.unref();
  }

  #open(): Socket {
    if (this.#socket !== undefined) return this.#socket;
    const socket = this.#connect().setNoDelay();
    this.#socket = socket;
    this.#connected = false;
    socket.on(this.#isSecure ? 'secureConnect' : 'connect', () => {
      this.#connected = true;
    });
    const lost = (reason: string): void => {
      if (this.#socket === socket) this.#lose(reason);
    };
    socket.on('error', (error: NodeJS.ErrnoException) => lost(error.code ?? error.message));
    socket.on('end', () => lost('the connection was closed'));
    socket.on('close', () => lost('the connection was closed'));
    return socket;
  }

  #connect(): Socket {
    const callback = (length: number): boolean => {
      this.#hear(Buffer.from(readBuffer.subarray(0, length)));
      return true;
    };
    const onread = { buffer: readBuffer, callback };
    const address = { host: this.#host, port: this.#port, onread };
    if (!this.#isSecure) return connect(address);
    return process.getBuiltinModule('node:tls').connect({
      ...address,
      ...(isIP(this.#host) === 0 ? { servername: this.#host } : {}),
      ...serverName(this.#port),
      secureContext: secureAgent().options.secureContext,
    });
  }

  #lose(reason: string): void {
    const sent = this.#connected;
    this.#disconnect();
    this.#clear();
    this.#finish({ reason, sent });
  }

  #disconnect(): void {
    this.#socket?.destroy();
    this.#socket = undefined;
    this.#connected = false;
  }

  #hear(part: Buffer): void {
    this.#received.push(part);
    this.#bytes += part.length;
    this.#expected ??= this.#readHead();
    if (this.#expected === undefined || this.#bytes < this.#expected.end) return;
    const { status, start, end, isLast } = this.#expected;
    if (isLast) this.#disconnect();
    const body = this.#joined().toString('utf8', start, end);
    this.#clear();
    this.#finish({ status, body });
  }

  #readHead(): Head | undefined {
    const bytes = this.#joined();
    const end = bytes.indexOf('\r\n\r\n');
    if (end === -1) return undefined;
    const head = bytes.toString('latin1', 0, end);
    const status = /^HTTP\/1\.1 (\d{3})/.exec(head)?.[1];
    const length = /\r\ncontent-length: *(\d+)/i.exec(head)?.[1];
    if (status === undefined || length === undefined) {
      this.#lose(unreadable);
      return undefined;
    }
    const isLast = /\r\nconnection: *close/i.test(head);
    return { status: Number(status), start: end + 4, end: end + 4 + Number(length), isLast };
  }

  #joined(): Buffer {
    const [first] = this.#received;
    const joined =
      this.#received.length === 1 && first !== undefined ? first : Buffer.concat(this.#received);
    this.#received = [joined];
    return joined;
  }

  #clear(): void {
    this.#received = [];
    this.#bytes = 0;
    this.#expected = undefined;
  }

  #finish(result: WireAnswer | WireFailure): void {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    waiting?.settle(result);
  }
}
