// Says what the examination is waiting for, below what has been printed. On a terminal, that line is erased afterward.
import { dim, print } from '../../cli/output.ts';

type Stream = Pick<NodeJS.WriteStream, 'write' | 'isTTY' | 'columns'>;

/** A shorter wait needs no explanation. */
const noticeableMs = 500;
/** In a pipe or a log, the line stays, so it must be worth more. */
const longMs = 5_000;
const eraseLine = '\r\u001b[K';

export class ProgressLine {
  readonly #stream: Stream;
  /** The line that is on the terminal now. */
  #line = '';
  /** Why the next wait is longer than usual. */
  #reason: string | undefined;
  #hasSpoken = false;

  constructor(stream: Stream) {
    this.#stream = stream;
  }

  /** Gives the reason for the waits that follow. */
  say(reason: string): void {
    this.#reason = reason;
    this.#hasSpoken = true;
    if (this.#stream.isTTY) this.#show(reason);
    else this.#stream.write(`${reason}\n`);
  }

  /** A wait that is `repeated` is explained by the reason that was given for it, if there is one. */
  async wait<Result>(line: string, work: Promise<Result>, isRepeated = false): Promise<Result> {
    if (isRepeated && this.#reason !== undefined) return await work;
    const { isTTY } = this.#stream;
    this.#reason = undefined;
    this.#show('');
    const timer = setTimeout(
      () => (isTTY ? this.#show(line) : this.#writeOnce(line)),
      isTTY ? noticeableMs : longMs,
    );
    try {
      return await work;
    } finally {
      clearTimeout(timer);
      this.#show('');
    }
  }

  /** Prints a result to standard output, above the line of a wait that goes on. */
  print(text: string): void {
    const line = this.#line;
    this.#show('');
    print(text);
    this.#show(line);
  }

  end(): void {
    this.#show('');
  }

  #writeOnce(line: string): void {
    if (!this.#hasSpoken) this.#stream.write(`${line}\n`);
    this.#hasSpoken = true;
  }

  #show(line: string): void {
    if (line === this.#line) return;
    // A line that wraps could not be erased.
    const fitting = line.slice(0, (this.#stream.columns || 80) - 1);
    this.#stream.write(`${eraseLine}${line === '' ? '' : dim(fitting)}`);
    this.#line = line;
  }
}
