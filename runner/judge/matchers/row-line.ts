// How a row of a decision reads one line of output.
import { findInLine, type Occurrence } from './find-in-line.ts';
import type { PiecesLine } from './line-shape.ts';
import type { Variables } from './placeholder.ts';
import { collapseBlanks } from './shown-lines.ts';

/** Tools quote logs behind this character, so that no row takes the quote for their own result. */
const quoteMark = '┆';

/** Returns the part of a line that rows may read. */
export function cutQuote(line: string): string {
  const at = line.indexOf(quoteMark);
  return at < 0 ? line : line.slice(0, at).trimEnd();
}

/** Looks for one of a row's conditions in a line. */
export function findRowInLine(wanted: PiecesLine, line: string, variables: Variables): Occurrence {
  return findInLine(wanted, collapseBlanks(cutQuote(line)), variables, { wholeWords: true });
}
