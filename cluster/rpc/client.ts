/** Sends requests to other nodes: own source address, persistent connections per peer, a deadline on every call. */
import { connect, isIP } from 'node:net';
import type { SecureContext } from 'node:tls';
import type { Clock } from '../io/clock.ts';
import { tls } from '../io/node-http.ts';
import { exchangeOver } from '../net/faulty-exchange.ts';
import type { LinkFaults, LinkLane } from '../net/link-faults.ts';
import type { PeerSigner } from '../security/peer-signature.ts';
import { PeerConnection } from './connection.ts';
import { writeFrame } from './frame.ts';
import { peerHead } from './request-head.ts';

/**
 * Calls in one lane share connections, calls in different lanes never wait for each other. Replication has its own: a
 * request that waits for a commit must not block the connection that the acknowledgement needs. So has `bulk`: a whole
 * state in transit must not delay heartbeats.
 */
export type Lane = Exclude<LinkLane, 'swim'>;

export type PeerCall = {
  readonly lane: Lane;
  /** Base URL of the peer: `http://10.0.1.11:7432`. */
  readonly base: string;
  readonly path: string;
  /** Sent as JSON. */
  readonly body?: unknown;
  /** The body, already serialized as JSON, in place of `body`. */
  readonly json?: string;
  readonly deadlineMs: number;
};

export type PeerAnswer = { readonly status: number; readonly body: unknown };

/** The peer did not answer. */
export class PeerError extends Error {
  override readonly name = 'PeerError';
  /** False: the request certainly never reached the peer. */
  readonly sent: boolean;

  constructor(message: string, sent: boolean, cause: unknown) {
    super(message, { cause });
    this.sent = sent;
  }
}

/** The cause of a `PeerError` if the deadline of the call has passed. */
export class PeerTimeout extends Error {
  constructor(deadlineMs: number) {
    super(`the deadline of ${Math.round(deadlineMs)} ms passed`);
  }
}

/** The cause of a `PeerError` if this node has closed the connection itself. */
export class PeerForgotten extends Error {}

/**
 * A connection that was idle for longer is not reused, milliseconds: shorter than the peer keeps it (30 s), and longer
 * than the intervals of most tasks (10 s), which would otherwise open new ones every time.
 */
const idleMaxMs = 25_000;

export type PeerClientOptions = {
  readonly nodeId: string;
  /** The cluster epoch that is sent with every request; undefined for the first one. */
  readonly clusterEpoch: () => string | undefined;
  /** Short id of this node's cluster; null while there is none. */
  readonly cluster: () => string | null;
  /** Source address of all connections, so that a packet filter on addresses cuts them like the datagrams. */
  readonly localAddress: string | undefined;
  /** Null: nodes share no secret. */
  readonly signer: PeerSigner | null;
  /** CA certificates for peers with HTTPS, PEM; null for those of the system. */
  readonly ca: string | null;
  /** The name that the certificates of peers must have, in place of their addresses. */
  readonly serverName?: string | undefined;
  /** Injected link faults of a test node; null on every other. */
  readonly wrong: { readonly links: LinkFaults; readonly clock: Clock } | null;
};

/** The methods of the client that the parts of a node use. */
export type PeerCalls = Pick<PeerClient, 'call' | 'forget' | 'close'>;

export class PeerClient {
  readonly #options: PeerClientOptions;
  /** By base URL, then by lane. */
  readonly #lanes = new Map<string, Map<Lane, PeerConnection[]>>();
  /** By base URL. */
  readonly #hosts = new Map<string, string>();
  /** Shared by all connections, so that the certificates are parsed once. */
  #secureContext: SecureContext | undefined;

  constructor(options: PeerClientOptions) {
    this.#options = options;
  }

  async call(call: PeerCall): Promise<PeerAnswer> {
    if (this.#options.wrong === null) return await this.#exchange(call);
    return await exchangeOver(this.#options.wrong.links, this.#options.wrong.clock, {
      peer: this.#hostOf(call.base),
      lane: call.lane,
      deadlineMs: call.deadlineMs,
      perform: () => this.#exchange(call),
      late: (sent) => {
        const reason = new PeerTimeout(call.deadlineMs);
        return new PeerError(`No answer to ${sentenceOf(call)}: ${reason.message}.`, sent, reason);
      },
    });
  }

  async #exchange(call: PeerCall): Promise<PeerAnswer> {
    return await new Promise((resolve, reject) => {
      const connection = this.#connection(call);
      const timer = setTimeout(
        () => connection.end(new PeerTimeout(call.deadlineMs)),
        call.deadlineMs,
      );
      const fail = (cause: unknown, sent: boolean): void => {
        const reason = cause instanceof Error ? cause.message : String(cause);
        reject(new PeerError(`No answer to ${sentenceOf(call)}: ${reason}.`, sent, cause));
      };
      connection.send(this.#request(call), (result) => {
        clearTimeout(timer);
        if ('cause' in result) return fail(result.cause, result.sent);
        try {
          resolve({ status: result.status, body: parseBody(result.body) });
        } catch (cause) {
          fail(cause, true);
        }
      });
    });
  }

  /** Closes all connections to a peer: after a partition, old ones wait for TCP's back-off, new ones work at once. */
  forget(base: string): void {
    const ended = new PeerForgotten('the peer is gone');
    for (const lane of this.#lanes.get(base)?.values() ?? [])
      for (const connection of lane) connection.end(ended);
    this.#lanes.delete(base);
  }

  close(): void {
    for (const base of this.#lanes.keys()) this.forget(base);
  }

  #hostOf(base: string): string {
    const known = this.#hosts.get(base);
    if (known !== undefined) return known;
    const host = new URL(base).hostname.replace(/^\[|\]$/g, '');
    this.#hosts.set(base, host);
    return host;
  }

  #request({ path, body, json }: PeerCall): Buffer {
    const { nodeId: from, signer } = this.#options;
    const [clusterEpoch, cluster] = [this.#options.clusterEpoch(), this.#options.cluster()];
    const text = json ?? (body === undefined ? '' : JSON.stringify(body));
    return writeFrame(peerHead(signer, { path, from, clusterEpoch, cluster, body: text }), text);
  }

  /** A free connection of the lane, or a new one. */
  #connection({ base, lane }: PeerCall): PeerConnection {
    const lanes = this.#lanes.get(base) ?? new Map<Lane, PeerConnection[]>();
    this.#lanes.set(base, lanes);
    const now = performance.now();
    const kept: PeerConnection[] = [];
    let free: PeerConnection | null = null;
    for (const connection of lanes.get(lane) ?? []) {
      if (!connection.isFree) {
        if (!connection.isLost) kept.push(connection);
      } else if (now - connection.idleSince > idleMaxMs) connection.end(new Error('it was idle'));
      else {
        kept.push(connection);
        free ??= connection;
      }
    }
    if (free === null) {
      free = this.#open(base);
      kept.push(free);
    }
    lanes.set(lane, kept);
    return free;
  }

  #open(base: string): PeerConnection {
    const { localAddress, ca } = this.#options;
    const { hostname, port, protocol } = new URL(base);
    const secure = protocol === 'https:';
    const host = this.#hostOf(base);
    const to = { host, port: Number(port) || (secure ? 443 : 80) };
    const from = localAddress === undefined ? {} : { localAddress };
    if (!secure)
      return new PeerConnection(connect({ ...to, ...from }), 'connect', `${hostname}:${to.port}`);
    // A certificate may name an address; a server name in the handshake may not be one.
    const servername = this.#options.serverName ?? host;
    const named = isIP(servername) === 0 ? { servername } : {};
    this.#secureContext ??= tls().createSecureContext(ca === null ? {} : { ca });
    const socket = tls().connect({ ...to, ...from, ...named, secureContext: this.#secureContext });
    return new PeerConnection(socket, 'secureConnect', `${hostname}:${to.port}`);
  }
}

function sentenceOf({ base, path }: PeerCall): string {
  return `\`${base}${path}\``;
}

function parseBody(body: Buffer): unknown {
  return body.length === 0 ? null : JSON.parse(body.toString());
}
