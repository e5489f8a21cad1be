// Queue between the producers of events and their async consumer, in order.

export interface EventQueue<T> extends AsyncIterable<T> {
  push(event: T): void;
  /** Ends the iteration after the queued events, with `error` if given. */
  close(error?: unknown): void;
}

export function createEventQueue<T>(): EventQueue<T> {
  const events: T[] = [];
  let wake: () => void = () => undefined;
  let isClosed = false;
  let failure: unknown;
  return {
    push(event) {
      events.push(event);
      wake();
    },
    close(error) {
      isClosed = true;
      failure = error;
      wake();
    },
    async *[Symbol.asyncIterator]() {
      for (;;) {
        yield* events.splice(0);
        if (events.length > 0) continue;
        if (isClosed) break;
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
      if (failure !== undefined) throw failure;
    },
  };
}
