// The runner's ends of a shell's two output pipes.
import { closeSync, constants, openSync, readSync, unlinkSync } from 'node:fs';
import { Socket } from 'node:net';
import { Capture, type Captured } from './capture.ts';
import { MarkerScanner } from './marker-scanner.ts';
import { markByte } from './prelude.ts';
import { FailureLog, type Failures } from './watch/failure-log.ts';

// A background process may print forever, so after the shell's exit only the current content of the pipes is read.
const drainLimitMs = 250;

/** The capacity of a pipe. */
const readBytes = 64 * 1024;

export class ShellStreams {
  readonly #stdout: Capture;
  readonly #stderr: Capture;
  readonly #scanner: MarkerScanner;
  readonly #failures = new FailureLog();
  #output: Pipe | undefined;
  #error: Pipe | undefined;

  /** `onMark` is called with the exit code of each finished step, when all of its output is available. */
  constructor(
    nonce: string,
    keptBytes: number | undefined,
    onMark: (exitCode: number) => void,
    onOverflow: () => void,
  ) {
    const mark = Buffer.from(`${markByte}${nonce}`);
    this.#stdout = new Capture(keptBytes, onOverflow);
    this.#stderr = new Capture(keptBytes, onOverflow);
    this.#scanner = new MarkerScanner(mark, this.#stdout, (rest) => {
      if (this.#failures.read(rest)) return;
      const [exitCode, hasError] = rest.trim().split(' ');
      // Standard error was written before the marker, so it is in the pipe already and needs no marker of its own.
      if (hasError === '1') this.#error?.readWhatIsThere();
      onMark(Number(exitCode));
    });
  }

  /** Opens the read ends. Uses named pipes, because `/dev/stderr` cannot be opened on the sockets that Node creates. */
  open(folder: string): void {
    this.#output = new Pipe(`${folder}/o`, (chunk) => this.#scanner.feed(chunk));
    this.#error = new Pipe(`${folder}/e`, (chunk) => this.#stderr.push(chunk));
  }

  raiseOutputLimit(limit: number): void {
    this.#stdout.raiseLimit(limit);
  }

  takeOutput(): Captured {
    return this.#stdout.take();
  }

  takeError(): Captured {
    return this.#stderr.take();
  }

  /** The commands that failed since the last call. */
  takeFailures(): Failures {
    return this.#failures.take();
  }

  /** Resolves when the remaining output of a dead shell has been read. It is in the kernel's buffers already. */
  async drain(): Promise<void> {
    const endsAt = performance.now() + drainLimitMs;
    for (let idleTurns = 0, last = -1; idleTurns < 3 && performance.now() < endsAt;) {
      await new Promise<void>((resolve) => {
        setImmediate(resolve);
      });
      const read = (this.#output?.bytesRead ?? 0) + (this.#error?.bytesRead ?? 0);
      idleTurns = read === last ? idleTurns + 1 : 0;
      last = read;
    }
    this.#scanner.flush();
  }

  close(): void {
    this.#output?.close();
    this.#error?.close();
  }
}

class Pipe {
  readonly #descriptor: number;
  readonly #socket: Socket;
  readonly #buffer = Buffer.allocUnsafe(readBytes);
  readonly #onChunk: (chunk: Buffer) => void;
  #bytesRead = 0;

  constructor(path: string, onChunk: (chunk: Buffer) => void) {
    this.#onChunk = onChunk;
    this.#descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    try {
      unlinkSync(path);
      this.#socket = new Socket({
        fd: this.#descriptor,
        readable: true,
        writable: false,
        // A single buffer for all reads; the captured part is copied.
        onread: {
          buffer: this.#buffer,
          callback: (length) => {
            this.#take(length);
            return true;
          },
        },
      });
    } catch (error) {
      closeSync(this.#descriptor);
      throw error;
    }
  }

  get bytesRead(): number {
    return this.#bytesRead;
  }

  /** Reads without blocking. */
  readWhatIsThere(): void {
    if (this.#socket.destroyed) return;
    for (;;) {
      const length = readNow(this.#descriptor, this.#buffer);
      if (length > 0) this.#take(length);
      if (length < this.#buffer.length) return;
    }
  }

  close(): void {
    this.#socket.destroy();
  }

  #take(length: number): void {
    this.#bytesRead += length;
    this.#onChunk(Buffer.from(this.#buffer.subarray(0, length)));
  }
}

/** 0 if the pipe is empty or has no writers. */
function readNow(descriptor: number, buffer: Buffer): number {
  try {
    return readSync(descriptor, buffer, 0, buffer.length, null);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return 0;
    throw error;
  }
}
