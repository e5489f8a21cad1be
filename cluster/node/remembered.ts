/**
 * Remembers long-running work that was ordered at this node, under an id that names the node, so that any node knows
 * where to query it. A node that stops forgets it.
 */

import { ApiError } from '../errors.ts';
import type { Clock } from '../io/clock.ts';
import type { Deadline } from '../io/deadline.ts';
import type { Peers } from './membership/peers.ts';

export type RememberedDeps = {
  /** Prefix of the ids, in lowercase letters: `sync` makes `sync_node-1_mk2v8w0a`. */
  readonly prefix: string;
  /** Path at which other nodes answer with their own `own(id)`. */
  readonly path: string;
  readonly peers: Peers;
  readonly clock: Clock;
};

const rowsMax = 64;

export class Remembered<Row extends { readonly id: string }> {
  readonly #deps: RememberedDeps;
  readonly #rows = new Map<string, Row>();
  #last = 0;

  constructor(deps: RememberedDeps) {
    this.#deps = deps;
  }

  /** An id that was never issued, not even before a restart. */
  newId(): string {
    const { prefix, peers, clock } = this.#deps;
    this.#last = Math.max(this.#last + 1, clock.wallMs());
    return `${prefix}_${peers.self}_${this.#last.toString(36)}`;
  }

  /** Adds a row, and removes the oldest one if there are too many. */
  note(row: Row): void {
    this.#rows.set(row.id, row);
    const [oldest] = this.#rows.keys();
    if (this.#rows.size > rowsMax && oldest !== undefined) this.#rows.delete(oldest);
  }

  change(id: string, make: (row: Row) => Row): void {
    const row = this.#rows.get(id);
    if (row !== undefined) this.#rows.set(id, make(row));
  }

  own(id: string): Row | null {
    return this.#rows.get(id) ?? null;
  }

  /** The oldest first. */
  rows(): readonly Row[] {
    return [...this.#rows.values()];
  }

  /** The row as the node where it was ordered knows it; null if forgotten. Throws if that node does not answer. */
  async find(id: string, deadline: Deadline): Promise<Row | null> {
    const { prefix, path, peers } = this.#deps;
    const [, kind, node] = /^([a-z]+)_([a-z0-9.-]+)_[0-9a-z]+$/.exec(id) ?? [];
    if (kind !== prefix || node === undefined || peers.addressOf(node) === null) return null;
    if (node === peers.self) return this.own(id);
    try {
      // Peers run this program, so the reply is what their `own` returns.
      return (await peers.ask(node, path, { id }, deadline.remainingMs() / 2)) as Row | null;
    } catch (cause) {
      const message = `\`${node}\`, which started \`${id}\`, does not answer.`;
      throw new ApiError('MEMORY_CLUSTER_UNAVAILABLE', message, { cause });
    }
  }
}
