/**
 * What operations did, by their ids, so that a repeat is known as one. In a cluster that is finalized at a release with
 * `lasting-operation-ids` a space remembers them for `keptMs`; up to `keptMax` of them, so that they cannot fill the
 * memory. An id may contain its own time (UUID version 7): if one is no longer known and not newer than what was
 * forgotten, it is undecidable whether it is a repeat. Before such a release the newest `newestMax` are known, on old
 * and new programs alike.
 *
 * The cluster also gives every write an id of its own, for retries within the request. Of these only the newest
 * `newestMax` are known, so that they neither fill memory and checkpoints for an hour nor displace the ids of clients.
 */
import { isBatchId } from './entry-shape.ts';

/** Begins the id that the cluster gives a single write. The id of a client begins with a letter or a digit. */
export const requestIdPrefix = '_';

export type OperationLimits = {
  readonly newestMax: number;
  /** Milliseconds of hybrid time, so that every copy forgets at the same entry. */
  readonly keptMs: number;
  readonly keptMax: number;
};

/** Id, what it did, and when, Unix milliseconds of hybrid time. Without a time: noted before ids were lasting. */
export type NotedOperation =
  readonly [id: string, what: string] | readonly [id: string, what: string, atMs: number];

type Noted = { what: string; atMs: number };

export class RecentOperations {
  readonly #limits: OperationLimits;
  #byId = new Map<string, Noted>();
  #newest = new Queue();
  #lasting = new Queue();
  /** Of the ids that were forgotten and contain their time, the newest time; null while ids are not lasting. */
  #forgottenToMs: number | null = null;

  constructor(limits: OperationLimits) {
    this.#limits = limits;
  }

  get forgottenToMs(): number | null {
    return this.#forgottenToMs;
  }

  get(id: string): string | undefined {
    return this.#byId.get(id)?.what;
  }

  /** A known operation keeps its place. `atMs`: of an entry with lasting ids; null for one without. */
  note(id: string, what: string, atMs: number | null): void {
    const known = this.#byId.get(id);
    if (known !== undefined) {
      known.what = what;
      return;
    }
    this.#byId.set(id, { what, atMs: atMs ?? 0 });
    const queue = this.#queueOf(id);
    queue.push(id);
    const max = queue === this.#newest ? this.#limits.newestMax : this.#limits.keptMax;
    while (queue.size > max) this.#forgetOldest(queue);
  }

  /** To be called with each entry that has lasting ids, before it is carried out. */
  forgetOld(nowMs: number): void {
    if (this.#forgottenToMs === null) {
      this.#forgottenToMs = 0;
      // When they were noted is unknown: on some copies they came with a state.
      for (const noted of this.#byId.values()) noted.atMs = nowMs;
      this.#fillQueues();
    }
    this.#forgetBefore(this.#newest, nowMs - this.#limits.keptMs);
    this.#forgetBefore(this.#lasting, nowMs - this.#limits.keptMs);
  }

  /** It is not known, and may have been. */
  isForgotten(id: string): boolean {
    if (this.#forgottenToMs === null || this.#byId.has(id)) return false;
    const madeAt = timeIn(id);
    return madeAt !== null && madeAt <= this.#forgottenToMs;
  }

  replaceAll(entries: readonly NotedOperation[], forgottenToMs: number | null): void {
    this.#byId = new Map(entries.map(([id, what, atMs = 0]) => [id, { what, atMs }]));
    this.#forgottenToMs = forgottenToMs;
    this.#fillQueues();
  }

  /** Oldest first; without times while ids are not lasting, as an older release reads them. */
  entries(): readonly NotedOperation[] {
    const isLasting = this.#forgottenToMs !== null;
    return [...this.#byId].map(([id, { what, atMs }]) =>
      isLasting ? [id, what, atMs] : [id, what],
    );
  }

  #queueOf(id: string): Queue {
    const isInternal = isBatchId(id) || id.startsWith(requestIdPrefix);
    return isInternal || this.#forgottenToMs === null ? this.#newest : this.#lasting;
  }

  #fillQueues(): void {
    this.#newest = new Queue();
    this.#lasting = new Queue();
    for (const id of this.#byId.keys()) this.#queueOf(id).push(id);
  }

  #forgetBefore(queue: Queue, ms: number): void {
    while ((this.#byId.get(queue.first ?? '')?.atMs ?? ms) < ms) this.#forgetOldest(queue);
  }

  #forgetOldest(queue: Queue): void {
    const oldest = queue.first ?? '';
    queue.dropFirst();
    this.#byId.delete(oldest);
    if (this.#forgottenToMs !== null)
      this.#forgottenToMs = Math.max(this.#forgottenToMs, timeIn(oldest) ?? 0);
  }
}

/** Ids, oldest first. A map finds its first key by passing all deleted ones (4 µs with 10,000, against 0.2 µs here). */
class Queue {
  #ids: string[] = [];
  #from = 0;

  get size(): number {
    return this.#ids.length - this.#from;
  }

  get first(): string | undefined {
    return this.#ids[this.#from];
  }

  push(id: string): void {
    this.#ids.push(id);
  }

  dropFirst(): void {
    this.#from += 1;
    // Half of the list is over: what is left moves to its front, so that each id is moved once in the mean.
    if (this.#from * 2 < this.#ids.length) return;
    this.#ids = this.#ids.slice(this.#from);
    this.#from = 0;
  }
}

/** Unix milliseconds that a UUID of version 7 begins with; null for any other id. */
function timeIn(id: string): number | null {
  const [, high, low] =
    /^([\da-f]{8})-([\da-f]{4})-7[\da-f]{3}-[\da-f]{4}-[\da-f]{12}$/i.exec(id) ?? [];
  return high === undefined || low === undefined ? null : Number.parseInt(high + low, 16);
}
