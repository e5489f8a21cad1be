// Wraps styled text. Breaks only at white space; a longer word gets its own line.
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';

export type Paint = (text: string) => string;

/** Text with one style. `\n` forces a line break. */
export interface Run {
  readonly text: string;
  readonly paint: Paint;
}

export interface WrapOptions {
  /** Maximum line width, including the indentation. */
  readonly width: number;
  /** Split words that are longer than a line. Default false: they exceed the width, so that they can be copied. */
  readonly cutsWords?: boolean;
}

/** A non-breaking space, printed as a normal one. */
export const unbroken = '\u00a0';

/** Returns lines with escape sequences; none for text without words. */
export function wrap(runs: readonly Run[], { width, cutsWords = false }: WrapOptions): string[] {
  if (runs.every(({ text }) => text.trim() === '')) return [];
  const painted = runs.map(paintLines).join('');
  return wrapAnsi(painted, width, { hard: cutsWords }).replaceAll(unbroken, ' ').split('\n');
}

export function widthOf(runs: readonly Run[]): number {
  return stringWidth(runs.map(({ text }) => text).join(''));
}

function paintLines({ text, paint }: Run): string {
  const lines = text.replaceAll(/[ \t]+/g, ' ').split('\n');
  return lines.map((line) => (line === '' ? '' : paint(line))).join('\n');
}
