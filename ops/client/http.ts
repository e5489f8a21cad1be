// HTTP client with a deadline. `fetch` would double the startup time of every command.

import { Agent, type IncomingHttpHeaders, request } from 'node:http';
import { credentials, secureAgent, serverName } from './credentials.ts';

export type HttpResponse = {
  readonly status: number;
  readonly text: string;
  readonly headers?: IncomingHttpHeaders;
};

export type Call = {
  readonly method?: 'GET' | 'POST' | 'DELETE' | 'OPTIONS';
  /** `http://host:port/path`. */
  readonly url: string;
  readonly body?: unknown;
  /** Timeout in milliseconds. */
  readonly timeoutMs: number;
  /** Gives the request up before its deadline. */
  readonly signal?: AbortSignal;
  readonly headers?: Readonly<Record<string, string>>;
  /** The server is not a node of the cluster, so it must not receive the operator's credentials. */
  readonly anonymous?: true;
};

/** The reason why there was no response, and whether the server may have received the request anyway. */
export class NoAnswer extends Error {
  readonly maySent: boolean;
  /** Undefined for a reason that has no kind of its own. */
  readonly kind: 'timeout' | 'refused' | 'reset' | undefined;

  constructor(message: string, maySent: boolean, kind?: NoAnswer['kind']) {
    super(message);
    this.name = 'NoAnswer';
    this.maySent = maySent;
    this.kind = kind;
  }
}

/**
 * Idle connections do not keep the process alive. Their number is unlimited: a request that waits for a free one could
 * reach its deadline without being sent.
 */
const agent = new Agent({ keepAlive: true });

/** False for the URL that the member list has for a node that was not heard of. */
export function isKnownAddress(url: string): boolean {
  return !/^http:\/\/[^/]+\.invalid(\/|$)/.test(url);
}

export type Guard = (
  request: Call,
  send: (request: Call) => Promise<HttpResponse>,
) => Promise<HttpResponse>;

let guard: Guard | undefined;

/** All later requests of this process to nodes go through it. */
export function setGuard(next: Guard | undefined): void {
  guard = next;
}

/** Learns which hosts react to a connection, and may end the wait for one that does not. */
export type ConnectionWatch = {
  /** The reason of the signal is the time that the host was given, in milliseconds. */
  begin(url: string): AbortSignal;
  /** The host has accepted or refused a connection. */
  hear(url: string): void;
};

let connectionWatch: ConnectionWatch | undefined;

export function setConnectionWatch(next: ConnectionWatch | undefined): void {
  connectionWatch = next;
}

/** Resolves with the response, whatever its status. Rejects with NoAnswer if there is none in time. */
export function call(options: Call, send = sendRequest): Promise<HttpResponse> {
  return guard && !options.anonymous ? guard(options, send) : send(options);
}

/** With Node's client, and without the guard: commands use `call`. */
export function sendRequest(options: Call): Promise<HttpResponse> {
  if (!isKnownAddress(options.url))
    return Promise.reject(new NoAnswer('no running node knows its address', false));
  const watch = connectionWatch;
  const absence = watch?.begin(options.url);
  // Node would still connect for an aborted request, and that socket would keep the process alive for minutes.
  if (absence?.aborted) return Promise.reject(describeTimeout(absence.reason, false));
  const { promise, resolve, reject } = Promise.withResolvers<HttpResponse>();
  const body = options.body === undefined ? undefined : JSON.stringify(options.body);
  const timeout = AbortSignal.timeout(options.timeoutMs);
  let connected = false;
  const noteConnection = (): void => {
    connected = true;
    watch?.hear(options.url);
  };
  const outgoing = request(options.url, {
    method: options.method ?? 'GET',
    // The agent determines whether TLS is used.
    ...(options.url.startsWith('https:')
      ? { agent: secureAgent(), ...serverName(Number(new URL(options.url).port)) }
      : { agent }),
    headers: {
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      ...(body === undefined ? {} : { 'content-length': Buffer.byteLength(body) }),
      ...(options.anonymous ? {} : credentials()),
      ...options.headers,
    },
    signal: absence ? AbortSignal.any([timeout, absence]) : timeout,
  });
  const giveUp = (): void => void outgoing.destroy(new Error('given up'));
  options.signal?.addEventListener('abort', giveUp);
  outgoing.once('close', () => options.signal?.removeEventListener('abort', giveUp));
  outgoing.once('socket', (socket) => {
    if (socket.connecting) socket.once('connect', noteConnection);
    else if (!socket.destroyed) noteConnection();
  });
  outgoing.once('response', (incoming) => {
    const parts: Buffer[] = [];
    incoming.on('data', (part: Buffer) => parts.push(part));
    incoming.once('end', () =>
      resolve({
        status: incoming.statusCode ?? 0,
        text: Buffer.concat(parts).toString('utf8'),
        headers: incoming.headers,
      }),
    );
    incoming.once('error', (error) => reject(toNoAnswer(error, options.timeoutMs, true)));
  });
  outgoing.once('error', (error) => {
    const waitedMs: number = absence?.aborted ? absence.reason : options.timeoutMs;
    const failure = toNoAnswer(error, waitedMs, connected);
    if (failure.kind === 'refused') watch?.hear(options.url);
    reject(failure);
  });
  outgoing.end(body);
  return promise;
}

function describeTimeout(timeoutMs: number, maySent: boolean): NoAnswer {
  return new NoAnswer(`no answer within ${timeoutMs} ms`, maySent, 'timeout');
}

function toNoAnswer(error: Error, timeoutMs: number, maySent: boolean): NoAnswer {
  if (error.name === 'AbortError' || error.name === 'TimeoutError')
    return describeTimeout(timeoutMs, maySent);
  const code = (error as NodeJS.ErrnoException).code;
  if (code === 'ECONNREFUSED') return new NoAnswer('connection refused', maySent, 'refused');
  if (code === 'ECONNRESET') return new NoAnswer('connection reset', maySent, 'reset');
  if (code?.startsWith('HPE_')) return new NoAnswer('the answer is not HTTP', maySent);
  return new NoAnswer(error.message || (code ?? 'unknown error'), maySent);
}
