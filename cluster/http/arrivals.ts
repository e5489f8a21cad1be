/**
 * Holds the requests of clients for a moment, while the node reads its sockets and serves the other nodes.
 *
 * - A node that was stalled finds requests whose clients have long gone, and learns of that only with the next read.
 * - Node accepts one connection in each turn of the event loop. With long turns full of requests, new connections would
 *   wait in the kernel until they time out: those of clients that should be refused, of other nodes, of the operator.
 */

/** How long requests wait at most while connections keep coming, milliseconds. */
const holdMs = 50;

export class Arrivals {
  /** Those of this turn, and those whose sockets have been read once more. */
  #fresh: (() => void)[] = [];
  #held: (() => void)[] = [];
  #heldSince = 0;
  #hasAccepted = false;

  noteConnection(): void {
    this.#hasAccepted = true;
  }

  /** Resolves when an admitted request may be worked on. */
  readonly turn = (): Promise<void> =>
    new Promise((resolve) => {
      if (this.#fresh.length + this.#held.length === 0) setImmediate(() => this.#endTurn());
      this.#fresh.push(resolve);
    });

  #endTurn(): void {
    const now = performance.now();
    const isDue = !this.#hasAccepted || now - this.#heldSince >= holdMs;
    const due = isDue ? this.#held.splice(0) : [];
    if (this.#held.length === 0) this.#heldSince = now;
    this.#held = this.#held.concat(this.#fresh);
    this.#fresh = [];
    this.#hasAccepted = false;
    if (this.#held.length > 0) setImmediate(() => this.#endTurn());
    for (const resume of due) resume();
  }
}
