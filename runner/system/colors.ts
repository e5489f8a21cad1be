// Styles text for a terminal. The caller says whether it wants color, because a report may go to any stream or file.
import { styleText } from 'node:util';

export type Colors = ReturnType<typeof createColors>;

/** Returns a function for each style. Without `hasColor`, each returns its text as it is. */
export function createColors(hasColor: boolean) {
  const style =
    (format: Parameters<typeof styleText>[0]) =>
    (text: string): string =>
      hasColor ? styleText(format, text, { validateStream: false }) : text;
  return {
    hasColor,
    bold: style('bold'),
    dim: style('dim'),
    italic: style('italic'),
    red: style('red'),
    green: style('green'),
    yellow: style('yellow'),
    cyan: style('cyan'),
  };
}
