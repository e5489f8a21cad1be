// Ctrl-C as in a terminal: the first one asks the running program to end, and the second one kills it.

/** A program that ends within this many milliseconds needs no word about the wait. */
const patienceMs = 1000;

/** A launcher such as npm passes on the signal that the terminal has already sent. No person types twice in this many milliseconds. */
const echoMs = 100;

export const waitingNote = 'Waiting for the step to end. Press Ctrl-C again to kill it';

/** The reason of an abort that a person has asked for. Any other reason ends a step within seconds. */
export class CtrlC {
  readonly #onWait: () => void;
  readonly #repeated = Promise.withResolvers<void>();
  #waiting = 0;
  #waitingSince = 0;
  #isRepeated = false;
  #hasTold = false;

  /** `onWait` is called once, if a program takes its time. */
  constructor(onWait: () => void) {
    this.#onWait = onWait;
  }

  /** Resolves when the program has ended, or Ctrl-C has been pressed again. */
  async waitFor(end: Promise<unknown>): Promise<void> {
    const timer = setTimeout(() => this.#tell(), patienceMs);
    this.#waiting += 1;
    this.#waitingSince = performance.now();
    await Promise.race([end, this.#repeated.promise]);
    this.#waiting -= 1;
    clearTimeout(timer);
  }

  /** Takes another Ctrl-C, and returns whether it was meant for a program that is still ending. */
  repeat(): boolean {
    const endsWait = this.#waiting > 0 && !this.#isRepeated;
    if (endsWait && performance.now() - this.#waitingSince < echoMs) return true;
    this.#isRepeated = true;
    this.#repeated.resolve();
    return endsWait;
  }

  #tell(): void {
    if (!this.#hasTold) this.#onWait();
    this.#hasTold = true;
  }
}

/** Returns what to call for each Ctrl-C that is typed during a step. */
export function interruptWith(stop: AbortController, onWait: () => void): () => void {
  const ctrlC = new CtrlC(onWait);
  return () => (stop.signal.aborted ? void ctrlC.repeat() : stop.abort(ctrlC));
}
