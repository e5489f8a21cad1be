// Finds the end markers that the shell prints after each step within the step's own output.
import type { Capture } from './capture.ts';

const newline = 0x0a;

/**
 * Writes everything before a marker to `capture`, and calls `onMark` with the rest of the marker's line. A marker may
 * be split between chunks, so a possible beginning is buffered until the next chunk. The marker's first byte must not
 * occur again in it.
 */
export class MarkerScanner {
  readonly #mark: Buffer;
  readonly #capture: Capture;
  readonly #onMark: (rest: string) => void;
  #buffered: Buffer | undefined;

  constructor(mark: Buffer, capture: Capture, onMark: (rest: string) => void) {
    this.#mark = mark;
    this.#capture = capture;
    this.#onMark = onMark;
  }

  feed(chunk: Buffer): void {
    let data = this.#buffered === undefined ? chunk : Buffer.concat([this.#buffered, chunk]);
    this.#buffered = undefined;
    for (;;) {
      const at = data.indexOf(this.#mark);
      if (at < 0) break;
      const end = data.indexOf(newline, at + this.#mark.length);
      if (at > 0) this.#capture.push(data.subarray(0, at));
      if (end < 0) {
        this.#buffered = data.subarray(at);
        return;
      }
      const rest = data.toString('latin1', at + this.#mark.length, end);
      data = data.subarray(end + 1);
      this.#onMark(rest);
    }
    this.#keepAllButPartialMark(data);
  }

  /** At the end of the stream, the buffered bytes were normal output. */
  flush(): void {
    if (this.#buffered !== undefined) this.#capture.push(this.#buffered);
    this.#buffered = undefined;
  }

  #keepAllButPartialMark(data: Buffer): void {
    if (data.length === 0) return;
    const tail = data.lastIndexOf(this.#mark.subarray(0, 1));
    const rest = tail < 0 ? undefined : data.subarray(tail);
    const isPartial =
      rest !== undefined &&
      rest.length < this.#mark.length &&
      rest.equals(this.#mark.subarray(0, rest.length));
    if (!isPartial) {
      this.#capture.push(data);
      return;
    }
    if (tail > 0) this.#capture.push(data.subarray(0, tail));
    this.#buffered = rest;
  }
}
