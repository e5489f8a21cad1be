// Truncates output, so that reports stay usable. A marker shows where text was omitted.
import { count } from './format-time.ts';

/** Limits for a text. */
export interface TextLimits {
  readonly lines: number;
  /** Maximum number of characters per line. */
  readonly lineLength: number;
}

/** For terminals and logs. */
export const screenLimits: TextLimits = { lines: 20, lineLength: 240 };

/** For files, which are read by programs and may be needed as evidence. */
export const fileLimits: TextLimits = { lines: 400, lineLength: 2000 };

export function shortenLine(text: string, limit = screenLimits.lineLength): string {
  if (text.length <= limit) return text;
  // Half of a surrogate pair is neither a character nor valid XML.
  const start = text.slice(0, limit).replace(/[\ud800-\udbff]$/, '');
  return `${start}… (${text.length} characters)`;
}

/** Keeps the first and the last lines. */
export function shortenLines(
  lines: readonly string[],
  limits: TextLimits = screenLimits,
): readonly string[] {
  const cut = (line: string): string => shortenLine(line, limits.lineLength);
  if (lines.length <= limits.lines) return lines.map(cut);
  const head = Math.floor(limits.lines / 2);
  const tail = limits.lines - head - 1;
  const hidden = lines.length - head - tail;
  return [
    ...lines.slice(0, head).map(cut),
    `… ${count(hidden, 'more line')}`,
    ...lines.slice(lines.length - tail).map(cut),
  ];
}
