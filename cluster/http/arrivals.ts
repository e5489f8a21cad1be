/**
 * Holds the requests of clients for a moment, while the node reads its sockets and serves the other nodes.
 *
 * - A node that was stalled finds requests whose clients have long gone, and learns of that only with the next read.
 * - Node accepts one connection in each turn of the event loop. With long turns full of requests, new connections would
 *   wait in the kernel until they time out: those of clients that should be refused, of other nodes, of the operator.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';

type Handle = (request: IncomingMessage, response: ServerResponse) => void;

/** How long requests wait at most while connections keep coming, milliseconds. */
const holdMs = 100;

/** Probes and the operator's commands do not wait. */
const urgentPaths = /^\/(health|metrics|cluster|api\/v1\/cluster)\b/;

export class Arrivals {
  readonly #handle: Handle;
  /** Those of this turn, and those whose sockets have been read once more. */
  #fresh: Parameters<Handle>[] = [];
  #held: Parameters<Handle>[] = [];
  #heldSince = 0;
  #hasAccepted = false;

  constructor(handle: Handle) {
    this.#handle = handle;
  }

  noteConnection(): void {
    this.#hasAccepted = true;
  }

  add(request: IncomingMessage, response: ServerResponse): void {
    if (urgentPaths.test(request.url ?? '')) {
      this.#handle(request, response);
      return;
    }
    if (this.#fresh.length + this.#held.length === 0) setImmediate(() => this.#endTurn());
    this.#fresh.push([request, response]);
  }

  #endTurn(): void {
    const now = performance.now();
    const isDue = !this.#hasAccepted || now - this.#heldSince >= holdMs;
    const due = isDue ? this.#held.splice(0) : [];
    if (this.#held.length === 0) this.#heldSince = now;
    this.#held = this.#held.concat(this.#fresh);
    this.#fresh = [];
    this.#hasAccepted = false;
    if (this.#held.length > 0) setImmediate(() => this.#endTurn());
    for (const [request, response] of due)
      if (request.socket.writable) this.#handle(request, response);
  }
}
