/**
 * Sheds load. A node that takes every request gets slower until its clients give up, and then works for nobody; their
 * retries keep it there. So it bounds its work in progress, and refuses the rest before it spends anything on it. Work
 * is counted in operations of a batch.
 *
 * The bound is what the node has served in the last `queueMs` (Little's law). Only a busy node keeps strictly to it:
 * one that waits for a slow disk or link gains nothing by taking less.
 */
import type { Clock } from '../io/clock.ts';

/** How long admitted work should take at most, milliseconds: well below the timeouts of clients. */
const queueMs = 250;
/** Time is counted in slots of this length, milliseconds. */
const slotMs = 50;
/** Work that is older waits for a primary or a client, and must not keep other spaces out. Milliseconds. */
const stalledMs = 1_000;
/** So many requests are always admitted, however large. */
const requestsMin = 8;
/** However slow the node was, it admits requests until it has so many, or so much work. With less, it writes too little at a time. */
const floors = {
  busy: { requests: 64, work: 2_048 },
  calm: { requests: 512, work: 4_096 },
} as const;
/** The node is busy for `busyMs` after a request that took `lateMs`, while the process was idle for less than this share. */
const busyMs = 3_000;
const lateMs = 200;
const idleShareMin = 0.5;

/** What a request costs before its first operation, and the bytes that count as one more. */
const requestWork = 8;
const bytesPerWork = { batch: 100, single: 2_048 } as const;

/** What a request is expected to cost, by the length of its body. */
export function workOf(kind: keyof typeof bytesPerWork, bytes: number): number {
  return requestWork + Math.floor(bytes / bytesPerWork[kind]);
}

type Slot = {
  readonly number: number;
  /** Admitted in this slot and not finished. */
  requests: number;
  work: number;
  /** Served in this slot. */
  served: number;
};

/** Must be called once when the request ends. */
export type Leave = (wasServed: boolean) => void;

export class Admission {
  readonly #clock: Clock;
  readonly #idleMs: () => number;
  /** Those of the last `stalledMs`, the newest first. */
  #slots: Slot[] = [];
  #busyUntil = Number.NEGATIVE_INFINITY;

  /** `idleMs`: how long the process has had nothing to do since its start. */
  constructor(clock: Clock, idleMs: () => number) {
    this.#clock = clock;
    this.#idleMs = idleMs;
  }

  /** Null if the node has enough to do. */
  enter(work: number): Leave | null {
    const begin = this.#clock.monotonicMs();
    const slot = this.#slotAt(begin);
    if (this.#isFull(slot.number, begin < this.#busyUntil)) return null;
    slot.requests += 1;
    slot.work += work;
    const idleBefore = this.#idleMs();
    return (wasServed) => {
      const end = this.#clock.monotonicMs();
      slot.requests -= 1;
      slot.work -= work;
      if (wasServed) this.#slotAt(end).served += work;
      if (end - begin >= lateMs && this.#idleMs() - idleBefore < idleShareMin * (end - begin))
        this.#busyUntil = end + busyMs;
    };
  }

  #isFull(current: number, isBusy: boolean): boolean {
    let [requests, work, served] = [0, 0, 0];
    for (const slot of this.#slots) {
      requests += slot.requests;
      work += slot.work;
      if (current - slot.number <= queueMs / slotMs) served += slot.served;
    }
    const floor = isBusy ? floors.busy : floors.calm;
    const isAtFloor = requests >= floor.requests || work >= floor.work;
    return requests >= requestsMin && isAtFloor && work >= served;
  }

  #slotAt(now: number): Slot {
    const number = Math.floor(now / slotMs);
    const [newest] = this.#slots;
    if (newest?.number === number) return newest;
    const slot = { number, requests: 0, work: 0, served: 0 };
    this.#slots = [slot, ...this.#slots.filter((old) => number - old.number < stalledMs / slotMs)];
    return slot;
  }
}
