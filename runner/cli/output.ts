// Wraps stdout and stderr as outputs of the command line.
import { writeDirectly } from '../shell/write-directly.ts';
import type { Output } from '../system/io.ts';

export interface StreamOutput {
  readonly output: Output;
  /** Writes the buffered text to the stream. */
  readonly flush: () => void;
}

/** Output to files and pipes is buffered for this time, so that many short lines become a few writes. */
const bufferedMs = 10;
const bufferedMax = 16 * 1024;

/** `before` is called before every write: flushing the other stream keeps the order of the output. */
export function toOutput(stream: NodeJS.WriteStream, before?: () => void): StreamOutput {
  const isTerminal = stream.isTTY === true;
  let buffered = '';
  let timer: NodeJS.Timeout | undefined;
  let isBroken = false;
  // The callback is also called after an error, so a closed reader does not block the writer.
  const send = (text: string): Promise<void> =>
    new Promise((resolve) => {
      if (stream.destroyed || isBroken) {
        resolve();
        return;
      }
      try {
        const rest = writeDirectly(stream, text);
        if (rest === '') resolve();
        else stream.write(rest, () => resolve());
      } catch (error) {
        // Writing to a file fails at once, and not by an event.
        isBroken = true;
        stream.emit('error', error);
        resolve();
      }
    });
  const flush = (): Promise<void> => {
    clearTimeout(timer);
    timer = undefined;
    const text = buffered;
    buffered = '';
    return text === '' ? Promise.resolve() : send(text);
  };
  const write = async (text: string): Promise<void> => {
    before?.();
    if (isTerminal || before !== undefined) return send(text);
    buffered += text;
    if (buffered.length >= bufferedMax) return flush();
    timer ??= setTimeout(flush, bufferedMs);
  };
  return {
    output: {
      write,
      isTerminal,
      // Some terminals report 0 columns if the width is unknown.
      columns: stream.columns || 80,
    },
    flush: () => void flush(),
  };
}
