// Runs tasks in parallel, but emits their events one task after the other.
import { setTimeout } from 'node:timers/promises';

export interface OrderedEmitter<T> {
  /** Emits the event immediately if all earlier lanes have ended, otherwise buffers it until then. */
  readonly say: (lane: number, event: T) => void;
  readonly end: (lane: number) => void;
}

/** OrderedEmitter are numbered from 0. */
export function createOrderedEmitter<T>(emit: (event: T) => void): OrderedEmitter<T> {
  const waiting = new Map<number, T[]>();
  const ended = new Set<number>();
  let current = 0;
  return {
    say(lane, event) {
      if (lane === current) {
        emit(event);
        return;
      }
      const kept = waiting.get(lane);
      if (kept === undefined) waiting.set(lane, [event]);
      else kept.push(event);
    },
    end(lane) {
      ended.add(lane);
      while (ended.delete(current)) {
        current += 1;
        for (const event of waiting.get(current) ?? []) emit(event);
        waiting.delete(current);
      }
    },
  };
}

/** Milliseconds between checks whether another task may start. */
const askEveryMs = 200;

/**
 * Starts `work` in the order of `items`, at most `most` at a time; a function decides whether one more may start. At
 * least one task always runs. After an error no more tasks start; it is thrown when all running ones have ended.
 */
export async function runConcurrently<T>(
  items: readonly T[],
  most: number | ((running: number) => boolean),
  work: (item: T, index: number) => Promise<void>,
): Promise<void> {
  const mayBegin = typeof most === 'number' ? (running: number) => running < most : most;
  const running = new Set<Promise<void>>();
  const errors: unknown[] = [];
  for (const [index, item] of items.entries()) {
    while (errors.length === 0 && running.size > 0 && !mayBegin(running.size)) {
      await Promise.race([...running, setTimeout(askEveryMs, undefined, { ref: false })]);
    }
    if (errors.length > 0) break;
    const one = work(item, index)
      .catch((error: unknown) => {
        errors.push(error);
      })
      .finally(() => running.delete(one));
    running.add(one);
  }
  await Promise.all(running);
  if (errors.length > 0) throw errors[0];
}
