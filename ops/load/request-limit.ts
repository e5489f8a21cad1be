// Limits the open requests of a writer to each node, as the connection pool of a client does. Without a limit, the
// writes that pile up during an outage keep a small cluster from recovering.

export class RequestLimit {
  readonly #most: number;
  readonly #open = new Map<string, number>();

  constructor(most: number) {
    this.#most = most;
  }

  /** The limit for a load of this many writes a second: far more than a healthy node has open. */
  static forRate(rate: number): RequestLimit {
    return new RequestLimit(Math.max(8, Math.ceil(rate / 4)));
  }

  /** False if the node has too many open requests; otherwise `release` must follow. */
  acquire(node: string): boolean {
    const open = this.#open.get(node) ?? 0;
    if (open >= this.#most) return false;
    this.#open.set(node, open + 1);
    return true;
  }

  release(node: string): void {
    this.#open.set(node, (this.#open.get(node) ?? 1) - 1);
  }
}
