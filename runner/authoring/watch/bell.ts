// Debounces change notifications: many events in a short time become one.
import { setTimeout as pause } from 'node:timers/promises';

/** Saving by rename or a `git checkout` causes several events within a few milliseconds. */
const quietMs = 100;
/** Upper limit of the delay, in case another process writes to the folder continuously. */
const longestMs = 1000;

export class Bell {
  #rings = 0;
  #failure: { readonly error: unknown } | undefined;
  #wake: () => void = () => undefined;

  ring(): void {
    this.#rings++;
    this.#wake();
  }

  /** Makes `next` throw. */
  fail(error: unknown): void {
    this.#failure ??= { error };
    this.#wake();
  }

  /** Resolves immediately if there was an event since the last call, and at the latest when `signal` aborts. */
  async next(signal: AbortSignal): Promise<void> {
    const onAbort = (): void => this.#wake();
    signal.addEventListener('abort', onAbort, { once: true });
    try {
      while (this.#rings === 0 && !this.#failure && !signal.aborted)
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      const endsAt = performance.now() + longestMs;
      for (let heard = -1; heard !== this.#rings && performance.now() < endsAt;) {
        heard = this.#rings;
        await pause(quietMs, undefined, { signal }).catch(() => undefined);
      }
    } finally {
      signal.removeEventListener('abort', onAbort);
    }
    this.#rings = 0;
    if (this.#failure !== undefined) throw this.#failure.error;
  }
}
