// Tells the stack traces in a log from the errors to which they belong. The functions are pure.
import type { LogLine } from './journal.ts';

/**
 * Matches `----- Native stack trace -----`, `stack backtrace:`, `Stack trace of thread 812:`,
 * `Traceback (most recent call last):` and `goroutine 1 [running]:`.
 */
const heading =
  /^\W*(?:(?:\w+ )?(?:stack ?(?:back)?trace|backtrace|traceback)(?: of thread \d+| \(most recent call last\))?|goroutine \d+ .*\])\W*$/i;

/** Matches an empty or indented line, `10: 0x55d7 [node]`, `#3 0x7efe`, and Go's `main.run(0x1)` or `created by main`. */
const frame = /^(?:\s|$|\d+: |#\d+ |[\w./*()-]+\(.*\)$|created by )/;

/** Returns the lines without the stack traces that have a heading. An error above one loses its indentation. */
export function dropStackTraces<Line extends Pick<LogLine, 'text' | 'indent'>>(
  lines: readonly Line[],
): readonly Line[] {
  const kept: Line[] = [];
  let isInTrace = false;
  for (const line of lines) {
    if (heading.test(line.text)) {
      const at = kept.findLastIndex(({ text }) => text.trim() !== '');
      const above = kept[at];
      if (above !== undefined) kept[at] = { ...above, text: above.text.trimStart() };
      isInTrace = true;
    } else if (!isInTrace || !frame.test(`${line.indent ?? ''}${line.text}`)) {
      kept.push(line);
      isInTrace = false;
    }
  }
  return kept;
}
